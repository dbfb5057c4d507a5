import type { Plugin } from 'vite';

/** Makes `index.html` request the named chunks, without waiting for the script that imports them. */
export const preloadChunksPlugin = (chunkNames: readonly string[]): Plugin => ({
  name: 'preload-chunks',
  apply: 'build',
  transformIndexHtml: (_, { path, bundle = {} }) =>
    Object.values(path === '/index.html' ? bundle : {})
      .filter((file) => file.type === 'chunk' && chunkNames.includes(file.name))
      .map(({ fileName }) => ({
        tag: 'link',
        attrs: { rel: 'modulepreload', crossorigin: true, href: `./${fileName}` },
        injectTo: 'head',
      })),
});
