import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { commandFrom } from './node/cli/arguments.ts';
import { createProgram } from './node/cli/program.ts';

const PAGES = ['README.md', ...readdirSync('docs').map((name) => join('docs', name))].filter(
  (path) => path.endsWith('.md'),
);

/** The names that GitHub gives to the headings of a page. */
const anchorsOf = (path: string): readonly string[] =>
  [...readFileSync(path, 'utf8').matchAll(/^#+ (.*)/gm)].map(([, heading = '']) =>
    heading
      .toLowerCase()
      .replace(/[^\p{L}\d\s_-]/gu, '')
      .replaceAll(' ', '-'),
  );

function leadsSomewhere(page: string, link: string): boolean {
  const [path = '', anchor] = link.split('#');
  const target = path === '' ? page : join(dirname(page), path);
  return existsSync(target) && (anchor === undefined || anchorsOf(target).includes(anchor));
}

const COMMAND = /(?:npm run --silent sim --|npx redoscope) ([^`#>\n]+?)\s*[`#>\n]/g;

const isUnderstood = (line: string): boolean =>
  commandFrom(line.replace(/["']/g, '').replaceAll('{}', '3').split(' ')).ok;

/** Everything of a kind in the docs, each with its page. */
const found = (kind: RegExp): readonly (readonly [page: string, text: string])[] =>
  PAGES.flatMap((page) =>
    [...readFileSync(page, 'utf8').matchAll(kind)].map(([, text = '']) => [page, text] as const),
  );

describe('the docs', () => {
  it('have only links that lead somewhere', () => {
    const links = found(/\]\((?!https?:)([^)]+)\)/g);
    expect(links.length).toBeGreaterThan(30);
    expect(links.filter(([page, link]) => !leadsSomewhere(page, link))).toEqual([]);
  });

  it('have only commands that are understood', () => {
    const commands = found(COMMAND);
    expect(commands.length).toBeGreaterThan(20);
    expect(commands.filter(([, line]) => !isUnderstood(line))).toEqual([]);
  });
});

describe('the CLI reference', () => {
  const sections = readFileSync('docs/cli.md', 'utf8').split(/^#+ /m);
  const commands = createProgram().commands.filter((command) => command.name() !== 'worker');

  it.each(commands.map((command) => [command.name(), command.options] as const))(
    'has an example and every option of %s',
    (name, options) => {
      const section = sections.find((text) => text.startsWith(`${name}\n`)) ?? '';
      expect(section).toContain(`npx redoscope ${name}`);
      for (const { flags } of options) expect(section).toContain(`\`${flags}\``);
    },
  );
});
