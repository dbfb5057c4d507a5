import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parseCommandLine } from '../../node/cli/arguments.ts';
import { createProgram } from '../../node/cli/program.ts';
import {
  ENGINE_VERSION,
  supportedEngineVersion,
} from '../../sim/aurora/settings/engine-version.ts';
import { CODE_BLOCKS, DOC_PAGES } from './docs.testkit.ts';

/** Returns the anchors that GitHub generates for the headings of a Markdown file. */
const anchorsOf = (path: string): readonly string[] =>
  [...readFileSync(path, 'utf8').matchAll(/^#+ (.*)/gm)].map(([, heading = '']) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\d\s_-]/gu, '')
      .replaceAll(' ', '-'),
  );

function linkResolves(page: string, link: string): boolean {
  const [path = '', anchor] = link.split('#');
  const target = path === '' ? page : join(dirname(page), path);
  return existsSync(target) && (anchor === undefined || anchorsOf(target).includes(anchor));
}

const COMMAND = /(?:npm run --silent sim --|npx redoscope) ([^`#>\n]+?)\s*[`#>\n]/g;

const isValidCommand = (line: string): boolean =>
  parseCommandLine(line.replace(/["']/g, '').replaceAll('{}', '3').split(' ')).ok;

/**
 * Returns the first capture group of every match of `pattern` in the docs, paired with the page it
 * is on.
 */
const matchesInDocs = (pattern: RegExp): readonly (readonly [page: string, text: string])[] =>
  DOC_PAGES.flatMap((page) =>
    [...readFileSync(page, 'utf8').matchAll(pattern)].map(([, text = '']) => [page, text] as const),
  );

describe('the docs', () => {
  it('have no broken relative links', () => {
    const links = matchesInDocs(/\]\((?!https?:)([^)]+)\)/g);
    expect(links.length).toBeGreaterThan(30);
    expect(links.filter(([page, link]) => !linkResolves(page, link))).toEqual([]);
  });

  it('name only source files and folders that exist', () => {
    const paths = matchesInDocs(/`((?:src|scripts|e2e|docs)\/[\w./-]+)`/g);
    expect(paths.length).toBeGreaterThan(30);
    expect(paths.filter(([, path]) => !existsSync(path))).toEqual([]);
  });

  it('contain only commands that the CLI can parse', () => {
    const commands = matchesInDocs(COMMAND);
    expect(commands.length).toBeGreaterThan(20);
    expect(commands.filter(([, line]) => !isValidCommand(line))).toEqual([]);
  });
});

describe('the CLI reference', () => {
  const sections = readFileSync('docs/cli.md', 'utf8').split(/^#+ /m);
  const commands = createProgram().commands.filter((command) => command.name() !== 'worker');

  it.each(commands.map((command) => [command.name(), command.options] as const))(
    'has an example of %s and lists all of its options',
    (name, options) => {
      const section = sections.find((text) => text.startsWith(`${name}\n`)) ?? '';
      expect(section).toContain(`npx redoscope ${name}`);
      for (const { flags } of options) expect(section).toContain(`\`${flags}\``);
    },
  );
});

describe('the engine versions in the docs', () => {
  const oldest = supportedEngineVersion(0);

  it('each have a row in the table of changes', () => {
    const [, section = ''] = readFileSync('docs/scenario.md', 'utf8').split('\n## Versions\n');
    const listed = [...section.matchAll(/^\| (\d+) \|/gm)].map(([, engine]) => Number(engine));
    expect([...new Set(listed)]).toEqual(
      Array.from({ length: ENGINE_VERSION - oldest + 1 }, (_, k) => oldest + k),
    );
  });

  it('are all offered by the CLI reference', () => {
    expect(readFileSync('docs/cli.md', 'utf8')).toContain(`from ${oldest} to ${ENGINE_VERSION}.`);
  });
});

describe('the code blocks in the docs', () => {
  /** The languages of diagrams and sample output, which cannot be run. */
  const NOT_EXAMPLES = ['mermaid', 'text'];

  /**
   * The test that runs each kind of example. An entry without `page` covers all pages. An entry
   * with `limit` covers only the first `limit` code blocks.
   */
  const RUNNERS: readonly { language: string; page?: string; limit?: number; test: string }[] = [
    { language: 'sh', test: 'src/tests/repository/docs-commands.slow.test.ts' },
    { language: 'sql', test: 'src/tests/repository/docs-data.slow.test.ts' },
    {
      language: 'diff',
      page: 'docs/CONTRIBUTING.md',
      test: 'src/tests/repository/docs-contributing.slow.test.ts',
    },
    {
      language: 'json',
      page: 'docs/scenario.md',
      test: 'src/tests/repository/docs-data.slow.test.ts',
    },
    {
      language: 'json',
      page: 'docs/trace.md',
      limit: 1,
      test: 'src/scenario/files/trace.slow.test.ts',
    },
    {
      language: 'json',
      page: 'docs/cli.md',
      limit: 1,
      test: 'src/node/cli/shards/shards.slow.test.ts',
    },
    {
      language: 'json',
      page: 'docs/teaching.md',
      limit: 1,
      test: 'src/app/url/tour-route.slow.test.ts',
    },
    { language: 'js', page: 'docs/console.md', test: 'e2e/package/package.slow.spec.ts' },
    { language: 'js', page: 'docs/console.md', test: 'e2e/embedding/docs-examples.slow.spec.ts' },
    { language: 'js', page: 'docs/embedding.md', test: 'e2e/embedding/docs-examples.slow.spec.ts' },
    {
      language: 'html',
      page: 'docs/embedding.md',
      test: 'e2e/embedding/docs-examples.slow.spec.ts',
    },
  ];

  it('are all run by a test', () => {
    const tested = RUNNERS.flatMap(({ language, page, limit }) =>
      CODE_BLOCKS.filter(
        (block) => block.language === language && (page === undefined || block.page === page),
      ).slice(0, limit),
    );
    const examples = CODE_BLOCKS.filter(({ language }) => !NOT_EXAMPLES.includes(language));
    expect(examples.length).toBeGreaterThan(30);
    expect(examples.filter((block) => !tested.includes(block))).toEqual([]);
  });

  it.each(RUNNERS)('in $language are read by $test', ({ page = 'DOC_PAGES', test }) => {
    expect(readFileSync(test, 'utf8')).toContain(page);
  });
});
