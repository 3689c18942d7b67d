<!-- One table for the names of ticket types, price bands, fees and links in each of the shop's languages. -->
<script lang="ts">
  import { client, given, type Schemas } from '$lib/api/client';
  import { every } from '$lib/api/every';
  import { languageName } from '$lib/i18n/format';
  import { LANGUAGES } from '$lib/i18n/words.svelte';
  import { Work } from '$lib/components/work.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { type Listed, pages, toCome } from '$admin/shared/showtimes/programme';
  import Loaded from '$admin/kit/Loaded.svelte';
  import { Query } from '$admin/kit/query.svelte';
  import Refusal from '$admin/kit/Refusal.svelte';
  import { organization } from '$admin/shared/session/session.svelte';
  import { type Edit, namesOf, patchOf, translationOf, type Translations } from './translatable-names';
  import { t } from 'texts:admin+admin-branding';

  let { id: _ }: { id: string } = $props();
  const NEXT_MAX = 200;
  const PER_EVENT_MAX = 10;
  const languages = Object.keys(LANGUAGES);
  const work = new Work();
  const own = () => ({ params: { path: { organization: organization() ?? '' } } });
  let saved: Translations = $state.raw({});
  let edits: Edit[] = $state.raw([]);
  let isSaved = $state(false);

  /** A museum has thousands of slots with the same prices, so beyond the next performances only a few of each event are read. */
  async function readPerformances(): Promise<Listed[]> {
    const next = await toCome(NEXT_MAX);
    if (next.length < NEXT_MAX) return next;
    const from = next.at(-1)?.starts_at;
    const events = await every<Schemas['FoundEvent']>((page) =>
      given(
        client.GET('/api/v1/search', {
          params: { query: { ...page, limit: 100, from, organization: organization() } },
        }),
      ),
    );
    for (const { id: event } of events)
      next.push(...((await pages({ event, from }, PER_EVENT_MAX).next()).value ?? []));
    return next;
  }

  const translatable = Query.of(async () => {
    const [brand, performances] = await Promise.all([
      given(client.GET('/api/v1/organizations/{organization}', own())),
      readPerformances(),
    ]);
    saved = brand.translations ?? {};
    return namesOf(performances, brand.links ?? [], saved);
  });
  const names = $derived(translatable.value);

  const editOf = (language: string, text: string) =>
    edits.find((one) => one.language === language && one.text === text);
  function write(language: string, text: string, value: string): void {
    edits = [...edits.filter((one) => one !== editOf(language, text)), { language, text, value }];
    isSaved = false;
  }

  function save(event: SubmitEvent): void {
    event.preventDefault();
    void work.do(async () => {
      const sent = edits;
      const body = { translations: patchOf(saved, sent) } as never;
      saved =
        (await given(client.PATCH('/api/v1/organizations/{organization}', { ...own(), body }))).translations ?? {};
      edits = edits.filter((one) => !sent.includes(one));
      isSaved = true;
    });
  }
</script>

<Head title={t('translations')}>
  <span role="status">{isSaved ? t('looks.saved') : ''}</span>
  {#if names?.length}<button class="button main" form="translations" disabled={work.busy}>
      {t('looks.save')}
    </button>{/if}
</Head>
<p class="lead">{t('translations.lead')}</p>
{#if work.problem}<Refusal problem={work.problem} />{/if}
<Loaded of={translatable} />
{#if names?.length}
  <form id="translations" class="slip" onsubmit={save}>
    <table>
      <thead>
        <tr>
          <th scope="col">{t('translations.name')}</th>
          {#each languages as language (language)}<th scope="col">{languageName(language)}</th>{/each}
        </tr>
      </thead>
      <tbody>
        {#each names as { text, kind } (text)}
          <tr>
            <th scope="row">{text}<br /><span class="small dim">{t(`translations.kind.${kind}`)}</span></th>
            {#each languages as language (language)}
              <td>
                <span class="language small dim" aria-hidden="true">{languageName(language)}</span>
                <input
                  class="input"
                  lang={language}
                  maxlength={kind === 'description' ? 400 : 200}
                  aria-label="{text}: {languageName(language)}"
                  bind:value={
                    () => editOf(language, text)?.value ?? translationOf(saved, language, text),
                    (value) => write(language, text, value)
                  }
                />
              </td>
            {/each}
          </tr>
        {/each}
      </tbody>
    </table>
  </form>
{:else if names}<p class="note">{t('translations.none')}</p>{/if}

<style>
  table {
    table-layout: fixed;
  }
  th,
  td {
    padding: var(--s1) var(--s2);
    text-align: start;
    white-space: normal;
    overflow-wrap: anywhere;
  }
  thead th:first-child {
    width: 35%;
  }
  th .small {
    font-weight: 400;
  }
  .language {
    display: none;
  }
  @media (max-width: 40rem) {
    thead {
      display: none;
    }
    tr,
    th,
    td,
    .language {
      display: block;
    }
    tr + tr {
      margin-block-start: var(--s4);
    }
  }
</style>
