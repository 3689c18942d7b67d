<!-- Why a mail server took no e-mail: the remedy, and the server's own words. -->
<script lang="ts">
  import { sayIf } from '$lib/i18n/words.svelte';
  import { causeOf } from './mail';
  import { t } from 'texts:admin-services';

  let { title, cause, reply }: { title: string; cause: string; reply: string } = $props();
</script>

<div class="note bad" role="alert" data-cause={cause}>
  <h3>{title}</h3>
  <p>{sayIf(`services.cause.${causeOf(cause, reply)}`) ?? t('services.cause.refusals')}</p>
  <p class="small">{t('services.reply')} <span lang="en">{reply}</span></p>
</div>
