<script setup lang="ts">
import { useData } from "vitepress";
import { onMounted, ref, watch } from "vue";

const props = defineProps<{ source: string }>();
const { isDark } = useData();
const svg = ref("");
const failure = ref("");

async function draw() {
  const { default: mermaid } = await import("mermaid");
  const isPhone = innerWidth < 640;
  mermaid.initialize({
    startOnLoad: false,
    suppressErrorRendering: true,
    theme: isDark.value ? "dark" : "neutral",
    fontFamily: getComputedStyle(document.body).fontFamily,
    sequence: {
      mirrorActors: false,
      wrap: true,
      width: isPhone ? 115 : 170,
      height: 44,
      actorMargin: isPhone ? 25 : 50,
      diagramMarginX: 10,
    },
    themeVariables: isDark.value
      ? {}
      : { noteBkgColor: "#e0f5f2", noteTextColor: "#333", noteBorderColor: "#14a394" },
  });
  try {
    const id = `diagram-${Math.random().toString(36).slice(2)}`;
    svg.value = (await mermaid.render(id, decodeURIComponent(props.source))).svg;
  } catch (error) {
    failure.value = String(error);
  }
}

onMounted(() => watch([isDark, () => props.source], draw, { immediate: true }));
</script>

<template>
  <pre v-if="failure" class="diagram failed">{{ failure }}</pre>
  <div v-else class="diagram" v-html="svg" />
</template>

<style>
.diagram {
  margin: 20px 0;
  overflow-x: auto;
}
.diagram svg {
  margin: auto;
}
</style>
