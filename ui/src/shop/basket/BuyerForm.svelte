<!-- Who is buying, and the answers to the events' questions. Its submit button is in the panel below it. -->
<script lang="ts">
  import { onMount, tick, untrack } from 'svelte';
  import { meta } from '$lib/api/client';
  import { missing } from '$domain/orders/questions';
  import ProblemBox from '$lib/components/ProblemBox.svelte';
  import type { Details } from './buyer-details.svelte';
  import type { EventFields } from './questions';
  import { t } from 'texts:basket';

  type Props = { details: Details; questions: EventFields[]; namesEvents: boolean; onsubmit: () => void };
  let { details = $bindable(), questions, namesEvents, onsubmit }: Props = $props();
  let wrong: Record<string, string> = $state({});
  let summary: HTMLElement | undefined = $state();
  let isEditing = $state(untrack(() => !details.isRemembered));
  let meant: typeof import('$lib/components/misspelt').meant | undefined = $state.raw();
  const suggestion = $derived(meant?.(details.buyer.email));
  onMount(
    () =>
      void import('$lib/components/misspelt').then(
        (loaded) => (meant = loaded.meant),
        () => undefined,
      ),
  );

  function mistakes(): Record<string, string> {
    const found: Record<string, string> = {};
    if (!/^[^@\s]+@[^@\s]+\.[^@\s]+$/.test(details.buyer.email.trim())) found.email = t('form.email.wrong');
    if (!details.buyer.name.trim()) found.name = t('form.name.missing');
    for (const { key, question } of missing(
      questions.flatMap(({ fields }) => fields),
      details.answers,
    ))
      found[key] = t('answer.needed', { question: question.text });
    return found;
  }

  /** Shows errors by the id of their field. */
  export async function showErrors(errors: Record<string, string>): Promise<void> {
    wrong = errors;
    isEditing ||= ['email', 'name', 'phone'].some((id) => id in errors);
    await tick();
    summary?.focus();
  }

  function submit(submitted: SubmitEvent): void {
    submitted.preventDefault();
    const found = mistakes();
    void showErrors(found);
    if (!Object.keys(found).length) onsubmit();
  }

  /** Removes a field's error as soon as it is corrected. */
  function recheck({ target }: Event): void {
    const { id } = target as Element;
    if (wrong[id] && !mistakes()[id]) delete wrong[id];
  }

  async function focusField(id: string, clicked: Event): Promise<void> {
    clicked.preventDefault();
    isEditing = true;
    await tick();
    document.getElementById(id)?.focus();
  }
  const described = (id: string) => ({ id, 'aria-invalid': !!wrong[id], 'aria-describedby': `${id}-about` });
</script>

<form
  id="order"
  class="stack"
  novalidate
  aria-label={t('details')}
  oninput={recheck}
  onchange={(changed) => changed.target instanceof HTMLSelectElement && recheck(changed)}
  onsubmit={submit}
>
  {#if Object.keys(wrong).length}
    <div class="note bad" tabindex="-1" bind:this={summary} role="alert">
      <h2>{t('details.wrong')}</h2>
      <ul>
        {#each Object.entries(wrong) as [id, text] (id)}<li>
            <a href="#{id}" onclick={(clicked) => focusField(id, clicked)}>{text}</a>
          </li>{/each}
      </ul>
    </div>
  {/if}
  {#if isEditing}
    <div class="field email">
      <label for="email">{t('form.email')}</label>
      <!-- It is shown below the field but comes before it, so that Tab leads on to the name. -->
      <div class="suggestion" aria-live="polite">
        {#if suggestion}
          <button class="button quiet small" type="button" onclick={() => (details.buyer.email = suggestion)}>
            {t('details.meant', { email: suggestion })}
          </button>
        {/if}
      </div>
      <input
        {...described('email')}
        type="email"
        bind:value={details.buyer.email}
        autocomplete="email"
        maxlength="200"
        required
      />
      <span id="email-about">
        {#if wrong.email}<span class="wrong">{wrong.email}</span>{/if}
        <span class="hint">{t('details.email.hint')}</span>
      </span>
    </div>
    <div class="field">
      <label for="name">{t('form.name')}</label>
      <input {...described('name')} bind:value={details.buyer.name} autocomplete="name" maxlength="200" required />
      <span id="name-about">
        {#if wrong.name}<span class="wrong">{wrong.name}</span>{/if}
      </span>
    </div>
    <div class="field">
      <label for="phone">{t('form.phone')} <span class="dim">({t('optional')})</span></label>
      <input
        id="phone"
        type="tel"
        bind:value={details.buyer.phone}
        autocomplete="tel"
        maxlength="64"
        aria-invalid={!!wrong.phone}
        aria-describedby={wrong.phone ? 'phone-wrong' : undefined}
      />
    </div>
  {:else}
    <p>
      <strong>{details.buyer.name}</strong><br />{details.buyer.email}
      {#if details.buyer.phone}<br />{details.buyer.phone}{/if}<br />
      <button class="button quiet small" type="button" onclick={(clicked) => focusField('email', clicked)}>
        {t('details.change')}
      </button>
    </p>
  {/if}
  {#if meta('sms').length && details.buyer.phone.trim()}
    {#await import('$shop/messages/Texts.svelte') then { default: Texts }}<Texts
        bind:wanted={details.choices.texts}
        wrong={wrong.phone}
      />{/await}
  {/if}
  {#if isEditing}
    <label class="check small">
      <input type="checkbox" bind:checked={details.choices.remember} />
      {t('details.remember')}
    </label>
  {/if}
  {#each questions as asked (asked.event)}
    {#await import('./BasketQuestionFields.svelte') then { default: Fields }}
      <Fields {asked} namesEvent={namesEvents} buyer={details.buyer.name} bind:answers={details.answers} bind:wrong />
    {:catch}<ProblemBox problem={{ code: 'unreachable', status: 0 }} retry={() => location.reload()} />{/await}
  {/each}
</form>

<style>
  .email {
    display: flex;
    flex-direction: column;
  }
  .suggestion {
    order: 1;
  }
</style>
