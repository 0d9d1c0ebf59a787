<script setup>
import { withBase } from 'vitepress';
import { onMounted, onUnmounted, ref } from 'vue';

defineProps({ labLink: String });

const WAYS = [
  {
    title: 'Measure availability',
    line: 'How many nines does your system have, and where does it lose them?',
    link: '/docs/guides/availability.html',
  },
  {
    title: 'Find bugs',
    line: 'Run your protocol through thousands of fault schedules, and replay a failure.',
    link: '/docs/guides/testing-a-protocol.html',
  },
  {
    title: 'Compare algorithms',
    line: 'Try balancers, autoscalers, caches, Raft and Paxos in labs and comparisons.',
    link: '/gallery/index.html',
    target: '_self',
  },
];

const frame = ref();
let observer;

/** Keeps the frame as high as its lab, so that only the page scrolls. */
function fitFrame() {
  const { contentDocument, style } = frame.value;
  const body = contentDocument?.body;
  observer?.disconnect();
  if (!body) return;
  observer = new ResizeObserver(() => {
    style.height = `${body.offsetHeight + 1}px`;
  });
  observer.observe(body);
}

// The frame may have loaded before this script.
onMounted(fitFrame);
onUnmounted(() => observer?.disconnect());
</script>

<template>
  <main class="front">
    <h1>fivenines simulates how distributed systems fail, and it is running right here in your browser.</h1>
    <nav aria-label="Where to start">
      <a v-for="way in WAYS" :key="way.link" class="way" :href="withBase(way.link)" :target="way.target">
        <b>{{ way.title }}</b> <span>{{ way.line }}</span>
      </a>
      <a class="more" :href="withBase('/introduction.html')">README: installation and a tour</a>
    </nav>
    <div class="lab">
      <iframe ref="frame" title="A running lab" :src="withBase('/lab.html')" @load="fitFrame" />
      <a class="more" :href="withBase('/gallery/index.html') + labLink" target="_self">Open the whole lab</a>
    </div>
  </main>
</template>

<style scoped>
.front { display: grid; grid-template-columns: minmax(0, 1fr); gap: 0.75rem 2.5rem; max-width: 82rem; margin: 0 auto; padding: 1rem 1rem 3rem; }
h1 { font-size: clamp(1.1875rem, 0.95rem + 1vw, 1.75rem); font-weight: 650; line-height: 1.25; letter-spacing: -0.02em; }

/* A frame takes its preferred colour scheme from this property, so the lab follows the site's switch. */
iframe { box-sizing: content-box; width: calc(100% - 2px); min-height: 32rem; margin-bottom: 0.6rem; color-scheme: light; border: 1px solid var(--vp-c-divider); border-radius: 12px; }
.dark iframe { color-scheme: dark; }
nav { display: grid; gap: 0.75rem; align-content: start; }
.way { padding: 0.85rem 1rem; background: var(--vp-c-bg-soft); border: 1px solid transparent; border-radius: 12px; }
.way:hover { border-color: var(--vp-c-brand-1); }
.way b { color: var(--vp-c-brand-1); }
.way span { display: block; font-size: 0.875rem; line-height: 1.5; color: var(--vp-c-text-2); }
.more { font-size: 0.875rem; color: var(--vp-c-brand-1); text-decoration: underline; text-underline-offset: 0.2em; }

/* The three ways share one row, so that the lab is in the first screen too. */
@media (max-width: 59.99rem) {
  nav { grid-template-columns: repeat(3, 1fr); gap: 0.5rem; }
  nav .more { grid-column: 1 / -1; }
  .way { display: grid; place-content: center; padding: 0.55rem 0.4rem; font-size: 0.875rem; line-height: 1.25; text-align: center; }
  .way span { display: none; }
}
@media (min-width: 60rem) {
  .front { grid-template: auto 1fr / minmax(0, 1fr) minmax(0, 2.2fr); row-gap: 1.5rem; padding: 2rem; }
  .lab { grid-area: 1 / 2 / 3; }
}
</style>
