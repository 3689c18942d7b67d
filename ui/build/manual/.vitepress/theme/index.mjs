import theme from 'vitepress/theme-without-fonts';
import { h } from 'vue';
import './usher.css';

/** VitePress would put `/manual/` before an ordinary link of the navigation. With a target, its router ignores this one. */
const ApiLink = () => h('a', { class: 'api-link', href: '/docs', target: '_self' }, 'API reference');

/** @type {import('vitepress').Theme} */
export default { extends: theme, enhanceApp: ({ app }) => void app.component('ApiLink', ApiLink) };
