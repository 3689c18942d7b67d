//! Renders the sidebar in the browser only. As HTML in every page, it would be most of the manual's size in the
//! binary. Without JavaScript, the home page has the same links.
import Sidebar from 'vitepress/dist/client/theme-default/components/VPSidebarGroup.vue';
import { defineComponent, h, resolveComponent } from 'vue';

export default defineComponent({
  props: { items: { type: Array, required: true } },
  setup: (props) => () => h(resolveComponent('ClientOnly'), () => h(Sidebar, { items: props.items })),
});
