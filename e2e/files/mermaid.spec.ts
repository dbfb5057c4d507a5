import { createRequire } from 'node:module';
import type { Mermaid } from 'mermaid';
import {
  buildDiagramOrThrow,
  RUN_IDS,
  runPastOpeningPosition,
  runWithInjectionStrings,
} from '../../src/scenario/sequence/diagrams.testkit.ts';
import {
  type DiagramItem,
  parseSequenceDiagram,
} from '../../src/scenario/sequence/mermaid.testkit.ts';
import { expect, test } from '../fixtures.ts';

const MERMAID = createRequire(import.meta.url).resolve('mermaid/dist/mermaid.min.js');

/** The part of Mermaid's parsed diagram model that this test compares. */
interface DiagramDb {
  getActorKeys(): readonly string[];
  getMessages(): readonly { from?: string; to?: string; type: number; message: string }[];
  readonly LINETYPE: Readonly<Record<string, number>>;
}

declare global {
  interface Window {
    mermaid?: Mermaid;
  }
}

/**
 * Decodes Mermaid's internal placeholders for character entities, as Mermaid does when it renders.
 */
const decodeEntities = (message: string): string =>
  message.replace(/ﬂ°°(\d+)¶ß/g, (_, code: string) => String.fromCharCode(Number(code)));

const textOf = (item: DiagramItem): string =>
  item.kind === 'note'
    ? `${item.over} note ${item.over}: ${item.text}`
    : `${item.from} ${item.head} ${item.to}: ${item.text}`;

const HOSTILE = buildDiagramOrThrow(runWithInjectionStrings(), {
  kind: 'range',
  fromUs: 0,
  toUs: 20_000,
});

/**
 * Returns one diagram per run, alternating between a transaction and a time range, plus one that
 * contains injection strings.
 */
function buildDiagrams(): readonly string[] {
  const ordinary = RUN_IDS.map((id, i) => {
    const { runner, fromUs, toUs } = runPastOpeningPosition(id);
    const last = runner.notesOfType('commit-returned').findLast(({ session }) => session !== null);
    return buildDiagramOrThrow(
      runner,
      last && i % 2 === 0
        ? { kind: 'transaction', txn: last.txn }
        : { kind: 'range', fromUs, toUs },
    );
  });
  return [...ordinary, HOSTILE];
}

test('Mermaid parses the diagram of every run correctly, and renders the longest diagram and the one with injection strings', async ({
  page,
}) => {
  test.slow();
  const texts = buildDiagrams();
  expect(texts.length).toBeGreaterThan(20);
  await page.addScriptTag({ path: MERMAID });
  const parsed = await page.evaluate(async (all) => {
    const mermaid = window.mermaid!;
    // This loads the parser for sequence diagrams.
    await mermaid.parse('sequenceDiagram');
    const result = [];
    for (const text of all) {
      // Throws on invalid syntax.
      const diagram = await mermaid.mermaidAPI.getDiagramFromText(text);
      const db = diagram.db as unknown as DiagramDb;
      const { SOLID, DOTTED, SOLID_CROSS, SOLID_POINT, NOTE } = db.LINETYPE;
      const heads = new Map([
        [SOLID, '->>'],
        [DOTTED, '-->>'],
        [SOLID_CROSS, '-x'],
        [SOLID_POINT, '-)'],
        [NOTE, 'note'],
      ]);
      const items = db.getMessages().flatMap(({ from, to, type, message }) => {
        const head = heads.get(type);
        return head === undefined ? [] : [`${from} ${head} ${to}: ${message}`];
      });
      result.push({ participants: [...db.getActorKeys()], items });
    }
    return result;
  }, texts);
  for (const [i, text] of texts.entries()) {
    const { participants, items } = parseSequenceDiagram(text);
    expect(parsed[i]?.participants).toEqual(participants);
    expect(parsed[i]?.items.map(decodeEntities)).toEqual(items.map(textOf));
  }
  const longest = texts.toSorted((a, b) => b.length - a.length)[0]!;
  for (const text of [longest, HOSTILE]) {
    const { items } = parseSequenceDiagram(text);
    const shown = await page.evaluate(async (one) => {
      const { svg } = await window.mermaid!.render('drawn', one);
      const drawing = new DOMParser().parseFromString(svg, 'text/html');
      const textsOf = (selector: string) =>
        [...drawing.querySelectorAll(selector)].map(({ textContent }) => textContent);
      return {
        lines: drawing.querySelectorAll('.messageLine0, .messageLine1').length,
        arrow: textsOf('text.messageText'),
        note: textsOf('text.noteText'),
      };
    }, text);
    const textsOfKind = (kind: DiagramItem['kind']) =>
      items.filter((item) => item.kind === kind).map((item) => item.text);
    expect(shown).toEqual({
      lines: textsOfKind('arrow').length,
      arrow: textsOfKind('arrow'),
      note: textsOfKind('note'),
    });
  }
});
