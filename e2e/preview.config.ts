/** Serves the build to the end-to-end tests. */
import { type Connect, defineConfig } from 'vite';
import { BLANK_PATH, NO_CACHE_COOKIE } from './page-pool.ts';

/** Skips compression, and lets the browser keep hashed assets from one test to the next. */
const speedUpLoads: Connect.NextHandleFunction = (request, response, next) => {
  request.headers['accept-encoding'] = 'identity';
  if (request.url?.startsWith('/assets/') && !request.headers.cookie?.includes(NO_CACHE_COOKIE))
    response.setHeader('Cache-Control', 'max-age=86400, immutable');
  next();
};

const serveBlankPage: Connect.SimpleHandleFunction = (_, response) => {
  response.setHeader('Content-Type', 'text/html').end('<!doctype html><title>Blank</title>');
};

export default defineConfig({
  plugins: [
    {
      name: 'test-server',
      configurePreviewServer: ({ middlewares }) =>
        void middlewares.use(BLANK_PATH, serveBlankPage).use(speedUpLoads),
    },
  ],
  preview: { host: '127.0.0.1', strictPort: true },
});
