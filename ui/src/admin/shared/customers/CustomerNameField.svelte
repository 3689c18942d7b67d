<!-- A field that suggests customers as staff type. Only a membership number chooses one, because a stranger may share a name. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { Latest } from '$admin/kit/latest';
  import { readMembershipsOf } from '$admin/shared/subscriptions/read-memberships';
  import MembershipBadges from './MembershipBadges.svelte';
  import { contactLine, type Customer, customerName, findCustomers } from './customer';
  import { t } from 'texts:admin-customers';

  /** With `isSearch`, only an existing customer will do, so the field says if there is none. */
  type Props = {
    label: string;
    value: string;
    required?: boolean;
    isSearch?: boolean;
    except?: string;
    onpick: (customer: Customer) => void;
    onfocus?: () => void;
  };
  let { label, value = $bindable(), required = false, isSearch = false, except, onpick, onfocus }: Props = $props();
  const [PAUSE_MS, SHOWN, LETTERS_MIN] = [150, 5, 2];
  const id = $props.id();
  let input: HTMLInputElement | undefined = $state();
  let found: Customer[] = $state.raw([]);
  let active = $state(-1);
  let status = $state('');
  /** This text is no member's number, so Enter treats it as a name. */
  let unknownNumber = '';
  const latest = new Latest();

  export const focus = () => input?.focus();
  function stop(): void {
    latest.cancel();
    active = -1;
  }
  function close(): void {
    stop();
    found = [];
  }
  onMount(() => stop);

  function suggest(all?: Customer[]): void {
    const activeId = found[active]?.id;
    found = all?.filter((one) => one.id !== except) ?? [];
    active = found.findIndex((one) => one.id === activeId);
    status = found.length ? '' : t(all ? 'cus.no_match' : 'cus.search.failed');
  }
  function oninput(event: { currentTarget: HTMLInputElement }): void {
    const text = event.currentTarget.value.trim();
    if (text.length < LETTERS_MIN) return close();
    stop();
    const read = () => findCustomers(text, SHOWN);
    void latest.run({ read, waitMs: PAUSE_MS, onvalue: suggest, onproblem: () => suggest() });
  }
  function pick(customer: Customer): void {
    close();
    onpick(customer);
  }
  /** A scanner types the number and Enter faster than suggestions come, and that Enter must not send the form. */
  function scan(text: string): void {
    const plain = (number: string) => number.toUpperCase().replace(/[ -]/g, '');
    const isScanned = ({ number }: { number: string }) => plain(number) === plain(text);
    async function read(): Promise<{ all: Customer[]; member: Customer | undefined }> {
      const all = await findCustomers(text, SHOWN);
      for (const member of all) {
        // A customer comes only with their current memberships.
        const hasCard = member.memberships?.some(isScanned) || (await readMembershipsOf(member.id)).some(isScanned);
        if (hasCard) return { all, member };
      }
      return { all, member: undefined };
    }
    function onvalue({ all, member }: Awaited<ReturnType<typeof read>>): void {
      suggest(all);
      if (member && member.id !== except) pick(member);
      else unknownNumber = text;
    }
    void latest.run({ read, onvalue, onproblem: () => suggest() });
  }
  function onkeydown(event: KeyboardEvent): void {
    const text = value.trim();
    if (event.key === 'Enter' && active < 0 && /^\S*\d\S*$/.test(text) && text !== unknownNumber) {
      event.preventDefault();
      return scan(text);
    }
    if (!found.length) return;
    const chosen = found[active];
    if (event.key === 'ArrowDown') active = (active + 1) % found.length;
    else if (event.key === 'ArrowUp') active = Math.max(-1, active - 1);
    else if (event.key === 'Escape') close();
    else if (event.key === 'Enter' && chosen) pick(chosen);
    else return;
    event.preventDefault();
  }
  const reveal = (list: HTMLElement) => list.scrollIntoView({ block: 'nearest' });
</script>

<div class="field">
  <label for="{id}-name">
    {label}
    {#if !required && !isSearch}<span class="dim">{t('optional')}</span>{/if}
  </label>
  <input
    id="{id}-name"
    role="combobox"
    maxlength="200"
    autocomplete="off"
    aria-autocomplete="list"
    aria-expanded={found.length > 0}
    aria-controls={id}
    aria-activedescendant={active < 0 ? undefined : `${id}-${active}`}
    {required}
    bind:this={input}
    bind:value
    {oninput}
    {onkeydown}
    {onfocus}
    onblur={close}
  />
  {#if found.length}
    <div {id} role="listbox" aria-label={t('cus.suggestions')} {@attach reveal}>
      {#each found as one, nth (one.id)}
        <button
          id="{id}-{nth}"
          type="button"
          role="option"
          tabindex="-1"
          aria-selected={nth === active}
          onmousedown={(event) => event.preventDefault()}
          onclick={() => pick(one)}
        >
          <span>{customerName(one)} <MembershipBadges customer={one} /></span>
          <span class="small dim">{contactLine(one)}</span>
        </button>
      {/each}
    </div>
  {/if}
  {#if isSearch}<span class="hint" role="status">{status}</span>{/if}
</div>

<style>
  .field {
    position: relative;
  }
  [role='listbox'] {
    position: absolute;
    z-index: 5;
    inset-inline: 0;
    border: 1px solid var(--line);
    background: var(--raised);
    box-shadow: var(--float);
  }
  button {
    display: grid;
    inline-size: 100%;
    min-block-size: var(--control);
    padding: var(--s1) var(--s3);
    border: 0;
    background: none;
    text-align: start;
    overflow-wrap: anywhere;
    cursor: pointer;
  }
  button:hover,
  [aria-selected='true'] {
    background: var(--accent-soft);
    box-shadow: inset 3px 0 var(--accent);
  }
</style>
