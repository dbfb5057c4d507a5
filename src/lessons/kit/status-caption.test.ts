import { expect, it } from 'vitest';
import { formatCaption } from '../captions/snapshots/format.testkit.ts';
import { playSituation } from '../captions/snapshots/situation.testkit.ts';
import { findMissingWordings } from '../captions/snapshots/wordings.testkit.ts';
import { clusterCaption } from './status-caption.ts';

const SITUATIONS = [
  'idle > play-ms 1 > click A1 B1 C1 C1',
  'idle > click R1 R1',
  'idle > click W > play-ms 7000 11000 1000 > click W > play-ms 3000',
  'idle > click R1 W > play-ms 8000 > click R1',
  'idle > click A1 B1 C1 W W > play-ms 1500',
  'idle > click A1 B1 C W W > play-ms 1500',
  'idle > destroy A1 A2 B1',
  'idle > stop-control-plane',
  'idle > cut W→A1,B1,C1',
  'quiet > click A1 B1 C1',
  'home > next > click W > next 3',
  'home > click A1 B1 > play-ms 200 > cut A2,B2,C1,C2→A1 > click C1 A1 > play-ms 1500',
];

it('words the cluster’s status as on record', async () => {
  const lines: string[] = [];
  for (const situation of SITUATIONS) {
    lines.push(`## ${situation}`);
    for await (const { move, screen } of playSituation(situation)) {
      const view = screen.player.view();
      const moment = {
        view,
        group: view.groups[0]!,
        lostCommitCount: 0,
        inspect: screen.player.inspect.bind(screen.player),
      };
      const caption = clusterCaption(moment, 'The lesson’s own detail.');
      lines.push(`${move}: ${formatCaption(caption, { button: caption.action?.label })}`);
    }
    lines.push('');
  }
  const snapshot = lines.join('\n');
  const paths = ['src/lessons/kit/status-caption.ts'];
  expect.soft(findMissingWordings(paths, snapshot)).toEqual([]);
  await expect(snapshot).toMatchFileSnapshot('status-caption.snapshot.txt');
});
