/** The front page: FrontPage.vue, and the lab that runs in its frame. */
import { join } from 'node:path';
import '../dist/service-kinds/registry.js';
import { readSource } from '../dist/host/files/load-scenario.js';
import { OutputFolder } from '../dist/host/files/output/output-folder.js';
import { readScene, writePlayground } from '../dist/host/files/write-playground.js';
import { writeLabLink } from '../dist/playground/lab/lab-link.js';
import { initialState } from '../dist/playground/lab/lab-state.js';
import { writePage } from './stage.mjs';

const LAB = 'scenarios/labs/1-slow-server.yaml';

/** `folder`: the one that VitePress reads, directly inside site/. */
export async function stageFrontPage(root, version, folder) {
  const { scene } = readScene(readSource(join(root, LAB)).source);
  await writePlayground(new OutputFolder(folder), 'public/lab.html', { version, scenes: [scene], isExcerpt: true });
  // The gallery finds the lab by the hash of its text, whatever its number is there.
  const labLink = writeLabLink(0, scene.text, scene.lab, initialState(scene.lab));
  writePage(
    join(folder, 'index.md'),
    `---
layout: page
sidebar: false
search: false
---

<script setup>
import FrontPage from '../FrontPage.vue';
</script>

<div><FrontPage lab-link="${labLink}" /></div>
`,
  );
}
