<script setup lang="ts">
import { computed, onMounted, onUnmounted } from "vue";
import { createScene, TTL_MS } from "./scenario.ts";

const { view, start, addClient, pauseHolder, killHolder } = createScene();
const holderState = computed(() => view.holder && (view.stopped[view.holder.name] ?? "working"));
const paused = computed(() =>
  Object.keys(view.stopped).filter((name) => view.stopped[name] === "paused" && name !== view.holder?.name),
);
let stop = () => {};
onMounted(() => {
  stop = start();
});
onUnmounted(() => stop());
</script>

<template>
  <section class="demo" aria-labelledby="demo-title">
    <header>
      <div>
        <h2 id="demo-title">This lock is running in your browser</h2>
        <p>It is the real library, on <code>memoryStore()</code>. Try to make two clients spoil the invoice.</p>
      </div>
      <div class="actions">
        <button type="button" :disabled="view.isFull" @click="addClient">Add a client</button>
        <button type="button" :disabled="holderState !== 'working'" @click="pauseHolder">Pause the holder</button>
        <button type="button" :disabled="holderState !== 'working'" @click="killHolder">Kill the holder</button>
      </div>
    </header>
    <div class="stage">
      <div class="box">
        <h3>Queue</h3>
        <TransitionGroup tag="ol" class="queue" aria-label="Queue">
          <li v-for="name in view.queue" :key="name">{{ name }}</li>
        </TransitionGroup>
        <p v-if="view.queue.length === 0">Nobody is waiting.</p>
      </div>
      <div class="box holder" :class="holderState">
        <h3>Holder</h3>
        <template v-if="view.holder">
          <strong>{{ view.holder.name }}</strong> <span class="state">{{ holderState }}</span>
          <progress :value="view.holder.remainingMs" :max="TTL_MS" aria-label="What remains of the lease" />
          <p>The lease ends in {{ (Math.max(0, view.holder.remainingMs) / 1000).toFixed(1) }} s.</p>
          <p>Fencing token <code>{{ view.holder.fence }}</code></p>
        </template>
        <p v-else>The lock is free.</p>
      </div>
      <div class="box">
        <h3>Invoice</h3>
        <template v-if="view.invoice">
          <strong>Written by {{ view.invoice.name }}</strong>
          <p>with token <code>{{ view.invoice.fence }}</code></p>
        </template>
        <p v-else>Nobody has written it yet.</p>
        <p v-for="name in paused" :key="name" class="warning">{{ name }} is paused, and still means to write.</p>
      </div>
    </div>
    <div class="below">
      <ol class="log" aria-label="What has happened, latest first">
        <li v-for="line in view.log" :key="line.id" :class="line.tone">{{ line.text }}</li>
      </ol>
      <div class="vp-doc"><slot /></div>
    </div>
  </section>
</template>

<style scoped src="./lock-demo.css" />
