<!-- Shown instead of a page that the viewer's role may not use. -->
<script lang="ts">
  import { viewer } from '$admin/shared/session/session.svelte';
  import Head from '$admin/shared/navigation/Head.svelte';
  import { homeOf } from '$admin/shared/navigation/menu';
  import { hrefOf, type Place } from '$admin/shared/navigation/places';
  import { t } from 'texts:admin-frame';

  let { place }: { place: Place } = $props();
</script>

<Head title={t('denied')} />
<div class="card empty" data-denied>
  <p>{t(place.for.every((who) => who === 'operator') ? 'denied.operator' : 'denied.more')}</p>
  <a class="button main" href={hrefOf(homeOf(viewer()))}>{t('denied.home')}</a>
</div>
