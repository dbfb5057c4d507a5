import { expect, it } from 'vitest';
import { lazyRestore } from '../sim/aurora/backup/object-store-chart.ts';
import { lazyRestoredMachine } from '../sim/aurora/backup/restored.ts';
import { lazyHostPatching } from '../sim/aurora/control/control.ts';
import { lazyControlGrowth, lazyQuorumChange } from '../sim/aurora/control/control-geometry.ts';
import type { Intervention } from '../sim/aurora/intervention.ts';
import { lazyReplicaDdl } from '../sim/aurora/replica/replica-tables.ts';
import { lazyChecksums } from '../sim/aurora/storage/block-check.ts';
import { lazyBlockRepair } from '../sim/aurora/storage/segment-scrub.ts';
import { viewOf } from '../sim/aurora/view/cluster-view.ts';
import { lazyWriterGrowth } from '../sim/aurora/writer/writer-geometry.ts';
import { lazyCatalogEffects } from '../sim/database/install.ts';
import { lazyCatalogDeltas } from '../sim/database/pages/delta.ts';
import { lazyPageReclaim } from '../sim/database/purge.ts';
import { lazyQueries } from '../sim/database/reads/read.ts';
import { lazyConditions } from '../sim/database/reads/selection.ts';
import { lazyWriteStatements } from '../sim/database/start.ts';
import { lazyValueConversion } from '../sim/database/statements/column-value.ts';
import { lazyStatementPrinters } from '../sim/database/statements/print-statement.ts';
import { lazyPageSplit } from '../sim/database/writes/insert.ts';
import type { Lazy } from '../sim/engine/lazy.ts';
import { afterAll, millis, type Position } from '../sim/engine/time.ts';
import { openTimeline } from './open.ts';
import { SIX_COPIES } from './six-copies.ts';

const SLOTS: readonly Lazy<unknown>[] = [
  lazyPageSplit,
  lazyCatalogDeltas,
  lazyCatalogEffects,
  lazyHostPatching,
  lazyChecksums,
  lazyQueries,
  lazyValueConversion,
  lazyConditions,
  lazyPageReclaim,
  lazyWriteStatements,
  lazyStatementPrinters,
  lazyRestoredMachine,
  lazyControlGrowth,
  lazyQuorumChange,
  lazyWriterGrowth,
  lazyBlockRepair,
  lazyReplicaDdl,
  lazyRestore,
];

it('the first picture runs, and can be broken, before the rest of the program has come', () => {
  const modules = SLOTS.map(({ module }) => module);
  for (const slot of SLOTS) slot.load(null);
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
    for (const [i, slot] of SLOTS.entries()) slot.load(modules[i]);
  }
});
