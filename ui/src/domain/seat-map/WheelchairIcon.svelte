<!-- The symbol for a wheelchair space. It is hidden from screen readers, so its parent needs a label. -->
<script lang="ts"></script>

<svg class="icon" viewBox="0 0 24 24" aria-hidden="true">
  <path d="M10 4v.5M10 8v6h6l2.500 5.500 2-.8M10 10.500h5M7 11.300a5 5 0 1 0 7 6.200" />
</svg>
