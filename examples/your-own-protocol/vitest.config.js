import { defineConfig } from 'vitest/config';

/** A cluster check takes longer than vitest's default 5 s. The built package needs no further transformation. */
export default defineConfig({ test: { testTimeout: 60_000, server: { deps: { external: [/\/dist\//] } } } });
