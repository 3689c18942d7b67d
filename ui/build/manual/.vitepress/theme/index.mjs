import theme from 'vitepress/theme-without-fonts';
import './usher.css';

export default theme;
