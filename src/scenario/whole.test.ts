import { expect, it } from 'vitest';
import { restoreRules } from '../sim/aurora/backup/object-store-chart.ts';
import { restored } from '../sim/aurora/backup/restored.ts';
import { hostPatching } from '../sim/aurora/control/control.ts';
import { growthRules, reformRules } from '../sim/aurora/control/control-geometry.ts';
import type { Intervention } from '../sim/aurora/intervention.ts';
import { ddlRules } from '../sim/aurora/replica/replica-tables.ts';
import { checkSums } from '../sim/aurora/storage/block-check.ts';
import { blockRepair } from '../sim/aurora/storage/segment-scrub.ts';
import { viewOf } from '../sim/aurora/view/cluster-view.ts';
import { writerGrowth } from '../sim/aurora/writer/writer-geometry.ts';
import { following } from '../sim/database/install.ts';
import { cataloguing } from '../sim/database/pages/delta.ts';
import { reclaiming } from '../sim/database/purge.ts';
import { typed } from '../sim/database/reads/read.ts';
import { conditions } from '../sim/database/reads/selection.ts';
import { changes } from '../sim/database/start.ts';
import { typedValues } from '../sim/database/statements/column-value.ts';
import { typed as printed } from '../sim/database/statements/print-statement.ts';
import { splitting } from '../sim/database/writes/insert.ts';
import type { Later } from '../sim/engine/later.ts';
import { afterAll, millis, type Position } from '../sim/engine/time.ts';
import { openTimeline } from './open.ts';
import { SIX_COPIES } from './six-copies.ts';

const LATER: readonly Later<unknown>[] = [
  splitting,
  cataloguing,
  following,
  hostPatching,
  checkSums,
  typed,
  typedValues,
  conditions,
  reclaiming,
  changes,
  printed,
  restored,
  growthRules,
  reformRules,
  writerGrowth,
  blockRepair,
  ddlRules,
  restoreRules,
];

it('the first picture runs, and can be broken, before the rest of the program has come', () => {
  const parts = LATER.map(({ part }) => part);
  for (const later of LATER) later.bring(null);
  try {
    const at = (ms: number): Position => afterAll(millis(ms));
    const interventions: readonly Intervention[] = [
      { at: at(20), act: { op: 'crash', target: 'B1' } },
      { at: at(40), act: { op: 'write', count: 20 } },
      { at: at(60), act: { op: 'crash-zone', az: 'A' } },
      { at: at(80), act: { op: 'read', target: 'R1' } },
      { at: at(200), act: { op: 'restore-zone', az: 'A' } },
      { at: at(300), act: { op: 'crash', target: 'W' } },
    ];
    const timeline = openTimeline({ scenario: SIX_COPIES, seed: 114, interventions });
    const views = [10, 100, 250, 2_000, 11_000].map((ms) => {
      timeline.seek(at(ms));
      return viewOf(timeline.world);
    });
    expect(views.map(({ restored }) => restored)).toEqual([null, null, null, null, null]);
    expect(views.at(-1)?.timeUs).toBe(millis(11_000));
  } finally {
    for (const [i, later] of LATER.entries()) later.bring(parts[i]);
  }
});
