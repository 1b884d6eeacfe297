import type { Theme } from "vitepress";
import DefaultTheme from "vitepress/theme";
import { defineAsyncComponent } from "vue";
import MermaidDiagram from "./mermaid-diagram.vue";
import { defineSearchTerms } from "./search-terms.ts";
import "./style.css";

const LockDemo = defineAsyncComponent(() => import("./demo/lock-demo.vue"));

export default {
  extends: DefaultTheme,
  enhanceApp({ app }) {
    defineSearchTerms();
    app.component("LockDemo", LockDemo);
    app.component("MermaidDiagram", MermaidDiagram);
  },
} satisfies Theme;
