<!-- All settings that the viewer may open, each with its current value. -->
<script lang="ts">
  import { has } from '$admin/kit/fold';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { unusedBy } from '$admin/shared/navigation/menu';
  import { hrefOf, mayOpen } from '$admin/shared/navigation/places';
  import { viewer } from '$admin/shared/session/session.svelte';
  import { GROUPS, type PageName, type Setting, settingsFor } from '$admin/shared/navigation/setting-list';
  import { READERS, type Summary } from './setting-values';
  import { t } from 'texts:admin+admin-settings';

  let { id: _ }: { id: string } = $props();
  const TONES = { off: '', missing: 'warn', test: 'warn', check: 'warn', failing: 'bad' };
  const summaries: Partial<Record<PageName, Summary>> = $state({});
  let search = $state('');
  const all = $derived(settingsFor(viewer()));
  const unused = $derived(
    unusedBy(viewer())
      .filter((name) => mayOpen(name, viewer()))
      .map((name) => ({
        group: 'unused',
        name,
        title: t(`settings.unused.${name}`),
        about: t(`settings.unused.${name}.more`),
        tag: undefined,
        href: hrefOf(name),
      }))
      .filter(({ title, about }) => has(`${title} ${about}`, search)),
  );
  const found = $derived([...all.flatMap(rowIfFound), ...unused]);

  /** The row has the value of the setting's first page and the titles of the others. It leads to the page that was found. */
  function rowIfFound({ group, title, pages }: Setting) {
    const { name } = pages[0];
    const summary = summaries[name];
    const value = summary?.value ?? (READERS[name] ? '…' : '');
    const page =
      pages.find((one) => has(`${one.title} ${one.also}`, search)) ?? (has(`${title} ${value}`, search) && pages[0]);
    const isFirstNamed = !!value || title === pages[0].title;
    const names = pages
      .slice(isFirstNamed ? 1 : 0)
      .map((one) => one.title)
      .join(', ');
    const others = isFirstNamed && names ? t('settings.others', { names }) : names;
    const about = [value, others].filter(Boolean).join(' · ');
    return page ? [{ group, name, title, about, tag: summary?.tag, href: page.href }] : [];
  }
  async function read(name: PageName): Promise<void> {
    try {
      summaries[name] = await READERS[name]?.();
    } catch {
      summaries[name] = { value: t('settings.unknown') };
    }
  }
  // An effect, because the values are worded again when the language changes.
  $effect(() => {
    for (const { pages } of all) void read(pages[0].name);
  });
</script>

<Head title={t('nav.settings')}>
  <input
    class="input"
    type="search"
    aria-label={t('settings.search')}
    placeholder={t('settings.search')}
    bind:value={search}
  />
</Head>
<div class="groups">
  {#each [...GROUPS, 'unused'] as const as group (group)}
    {const settings = $derived(found.filter((setting) => setting.group === group))}
    {#if settings.length}
      <section class="card">
        <header><h2>{t(`settings.group.${group}`)}</h2></header>
        <ul class="plain">
          {#each settings as { name, href, title, about, tag } (name)}
            <li data-setting={name}>
              <a {href}>
                <span class="what"><b>{title}</b><br /><span class="small dim">{about}</span></span>
                {#if tag}<span class="tag {TONES[tag]}">{t(`settings.tag.${tag}`)}</span>{/if}
              </a>
            </li>
          {/each}
        </ul>
      </section>
    {/if}
  {/each}
</div>
{#if !found.length}<div class="card empty" role="status"><p>{t('settings.search.none')}</p></div>{/if}

<style>
  .groups {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, max(19rem, 30%)), 1fr));
    gap: var(--gap);
  }
  .what {
    flex: 1 1 12rem;
    min-inline-size: 0;
  }
  b {
    font-weight: 550;
  }
  li + li {
    border-block-start: 1px solid var(--hair);
  }
  li a {
    display: flex;
    align-items: center;
    gap: var(--s2);
    padding: var(--s2) var(--s4);
    text-decoration: none;
  }
  li a:hover {
    background: var(--hover);
  }
  li a::after {
    content: '';
    flex: none;
    inline-size: 6px;
    block-size: 6px;
    border: solid var(--line);
    border-width: 1.5px 1.5px 0 0;
    transform: rotate(45deg);
  }
</style>
