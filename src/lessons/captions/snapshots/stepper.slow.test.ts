import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { describeRareMoments } from './rare-moments.testkit.ts';
import { describeStep, playSituation } from './situation.testkit.ts';
import { findMissingWordings, sourcesIn } from './wordings.testkit.ts';

const SITUATIONS = readFileSync(new URL('situations.txt', import.meta.url), 'utf8')
  .split('\n')
  .filter((line) => /^\w/.test(line));

/** This is the message of an internal error. */
const NOT_SHOWN = ['the diagnosis lacks protection group '];

it('words every situation as on record, and has a situation for every wording', async () => {
  const lines = ['A caption that an earlier situation has shown is listed by its headline alone.'];
  const shown = new Set<string>();
  const shortenRepeat = (entry: string) => {
    const wording = entry.replace(/[A-C]?\d+/g, '');
    if (shown.has(wording)) return entry.split('\n')[0];
    shown.add(wording);
    return entry;
  };
  for (const situation of SITUATIONS) {
    lines.push(`\n## ${situation}`);
    for await (const { move, screen } of playSituation(situation)) {
      const entries = describeStep(screen).map(shortenRepeat);
      if (entries.length > 0) lines.push(`${move}: ${entries.join('\n  then: ')}`);
    }
  }
  lines.push(...(await describeRareMoments()));
  const snapshot = `${lines.join('\n')}\n`;
  const paths = [
    ...sourcesIn('src/lessons/captions/stepper'),
    'src/lessons/captions/library/lines.ts',
  ];
  expect
    .soft(findMissingWordings(paths, snapshot), 'Add a line to situations.txt')
    .toEqual(NOT_SHOWN);
  await expect(snapshot).toMatchFileSnapshot('stepper.snapshot.txt');
});
