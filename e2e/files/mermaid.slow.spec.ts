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

declare global {
  interface Window {
    mermaid?: Mermaid;
  }
}

const textOf = (item: DiagramItem): string =>
  item.kind === 'note'
    ? `note over ${item.over}: ${item.text}`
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

/** Runs in the page. Renders a diagram, and reads back its participants and, from the top, its items. */
async function renderAndRead(diagram: string) {
  const { svg, warnings } = await window.mermaid!.render('drawn', diagram);
  const drawing = new DOMParser().parseFromString(svg, 'text/html');
  const all = (selector: string) => [...drawing.querySelectorAll<SVGElement>(selector)];
  const headOf = (arrow: SVGElement): string => {
    if (arrow.querySelector('.messageLine1')) return '-->>';
    if (arrow.querySelector('polyline.arrowhead')) return '-x';
    const corners = arrow.querySelector<SVGPolygonElement>('polygon.arrowhead')!.points.length;
    return corners === 3 ? '->>' : '-)';
  };
  const coordinate = (element: Element, name: string) => Number(element.getAttribute(name));
  const lifelines = all('.actor-line');
  const describe = (label: SVGElement): string => {
    if (label.matches('.noteText')) {
      const over = lifelines.find(
        (line) => Math.abs(coordinate(line, 'x1') - coordinate(label, 'x')) < 1,
      );
      return `note over ${over?.dataset['id']}: ${label.textContent}`;
    }
    const [, from, to] = /^m:(.+)>([^#]+)/.exec(label.dataset['id']!)!;
    return `${from} ${headOf(label.closest('.message')!)} ${to}: ${label.textContent}`;
  };
  return {
    warnings,
    participants: lifelines.map(({ dataset }) => dataset['id']),
    items: all('text.messageText, text.noteText')
      .toSorted((a, b) => coordinate(a, 'y') - coordinate(b, 'y'))
      .map(describe),
  };
}

test('Mermaid renders the diagram of every run correctly, and the one with injection strings', async ({
  page,
}) => {
  test.slow();
  const texts = buildDiagrams();
  expect(texts.length).toBeGreaterThan(20);
  await page.addScriptTag({ path: MERMAID });
  for (const text of texts) {
    const { participants, items } = parseSequenceDiagram(text);
    expect(await page.evaluate(renderAndRead, text)).toEqual({
      warnings: [],
      participants,
      items: items.map(textOf),
    });
  }
});
