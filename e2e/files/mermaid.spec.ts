import { createRequire } from 'node:module';
import type { Mermaid } from 'mermaid';
import {
  buildDiagramOrThrow,
  RUN_IDS,
  runPastOpeningPosition,
  runWithInjectionStrings,
} from '../../src/scenario/sequence/diagrams.testkit.ts';
import { parseSequenceDiagram } from '../../src/scenario/sequence/mermaid.testkit.ts';
import { expect, test } from '../fixtures.ts';

const MERMAID = createRequire(import.meta.url).resolve('mermaid/dist/mermaid.min.js');

declare global {
  interface Window {
    mermaid?: Mermaid;
  }
}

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

/** Runs in the page. Renders a diagram, and reads its participants, arrows and notes back. */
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
  return {
    warnings,
    participants: all('.participant').map(({ dataset }) => dataset['id']),
    arrows: all('.message').map((arrow) => {
      const [, from, to] = /^m:(.+)>([^#]+)/.exec(arrow.dataset['id']!)!;
      return `${from} ${headOf(arrow)} ${to}: ${arrow.querySelector('.messageText')!.textContent}`;
    }),
    notes: all('text.noteText').map(({ textContent }) => textContent),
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
      arrows: items
        .filter((item) => item.kind === 'arrow')
        .map((arrow) => `${arrow.from} ${arrow.head} ${arrow.to}: ${arrow.text}`),
      notes: items.filter((item) => item.kind === 'note').map((note) => note.text),
    });
  }
});
