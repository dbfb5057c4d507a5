/**
 * Bundles an entry point, with everything that it loads on demand, into one style sheet and one
 * classic script, which can also run as a worker.
 *
 * To inline an `import()`, the bundler wraps each module behind it in a function, which first calls
 * those of its imports. For the whole app, these wrappers would take over 100 kB. The modules are
 * therefore joined into chunks first, so that only each chunk needs a wrapper.
 */
import { basename } from 'node:path';
import { build, type InlineConfig, mergeConfig, type Plugin, type Rolldown } from 'vite';
import { BROWSER_TARGETS } from './browsers.ts';

/** Library mode inlines assets, and leaves out the code that preloads chunks. */
async function buildLibrary(entry: string, output: Rolldown.OutputOptions, config: InlineConfig) {
  const common: InlineConfig = {
    configFile: false,
    publicDir: false,
    logLevel: 'warn',
    build: {
      lib: { entry },
      rolldownOptions: { output: [output] },
      write: false,
      target: BROWSER_TARGETS,
      reportCompressedSize: false,
    },
  };
  const results = [await build(mergeConfig(common, config))].flat();
  return results.flatMap((result) => ('output' in result ? [...result.output] : []));
}

/** Serves chunks as modules. They import each other as `./name`, and anything else is external. */
function chunksAsModules(chunks: readonly Rolldown.OutputChunk[]): Plugin {
  const codeById = new Map(chunks.map(({ fileName, code }) => [`\0${fileName}`, code]));
  return {
    name: 'chunks-as-modules',
    enforce: 'pre',
    resolveId(path) {
      const id = `\0${basename(path)}`;
      return codeById.has(id) && id;
    },
    load: (id) => codeById.get(id),
  };
}

export async function buildSingleScript(entry: string, config: InlineConfig) {
  const common: InlineConfig = {
    // Library mode leaves this variable to the library's user.
    define: { 'process.env.NODE_ENV': JSON.stringify(process.env['NODE_ENV'] ?? 'production') },
    // A saved page is not compressed, so each repeat of a long class name would count.
    css: { modules: { generateScopedName: '_[hash:base64:6]' } },
    build: { minify: false, cssMinify: true },
  };
  const buildSources = (codeSplitting: boolean) =>
    buildLibrary(entry, { format: 'es', codeSplitting }, mergeConfig(common, config));
  const chunks = (await buildSources(true)).filter((file) => file.type === 'chunk');
  // Splitting reorders the style sheets, and their cascade depends on the order of their imports.
  const [styles, ...others] = (await buildSources(false)).filter((file) => file.type === 'asset');
  const entryChunk = chunks.find(({ isEntry }) => isEntry);
  if (!entryChunk || !styles || others.length > 0)
    throw new Error(`${entry} must produce scripts and exactly one style sheet.`);
  const [script] = await buildLibrary(
    entryChunk.fileName,
    { format: 'iife', name: 'redoscopePage', strict: true },
    { plugins: [chunksAsModules(chunks)] },
  );
  if (script?.type !== 'chunk') throw new Error(`${entry} did not produce a script.`);
  return { code: script.code, css: String(styles.source) };
}
