import { describe, expect, it } from 'vitest';
import { copiesOf } from '../../analysis/log/source.testkit.ts';
import { createTestApp } from '../../app/app.testkit.ts';
import { SandboxPresenter } from '../../app/sandbox/sandbox-presenter.ts';
import { renderLogPicture } from '../../graphics/scene/log/log-picture.ts';
import {
  sceneItems,
  sceneTexts,
  testViewport,
  VIEWPORT_SIZES,
} from '../../graphics/scene/texts.testkit.ts';
import { DemonstrationRunner } from '../../scenario/demonstrations/demonstration.testkit.ts';
import { parseScenarioFile } from '../../scenario/files/file.ts';
import { endOfInstant, millis } from '../../sim/engine/time.ts';
import { statusGroupId } from '../../status/cluster/status-group.ts';
import { sandboxHeadline } from '../../web/share/tours/moment-headline.ts';

/** Half of PG 0 misses LSN 1004, and every later record goes to PG 1. */
const FILE = {
  format: 'redoscope-scenario',
  version: 1,
  preset: 'six-copies',
  config: {
    source: 'records',
    groups: 2,
    replicas: 0,
    detection: { on: false },
    workload: { on: false },
  },
  interventions: [
    { at: '1ms', op: 'records', groups: [0, 1] },
    ...['0/a', '0/b', '0/c'].map((target) => ({ at: '4ms', op: 'drop-next', target })),
    { at: '4ms', op: 'records', groups: [1, 0] },
    { at: '7ms', op: 'records', groups: [1] },
    { at: '10ms', op: 'records', groups: [1] },
  ],
};

async function openAt(ms: number) {
  const file = parseScenarioFile(JSON.stringify(FILE));
  if (!file.ok) throw new Error(file.problem);
  const { app } = await createTestApp({ hidesTools: false });
  app.player.open(file.value.run, endOfInstant(millis(ms)));
  await app.player.settled();
  return app;
}

describe('a record that holds back the VDL', () => {
  it('makes every picture show its group, although another was written last', async () => {
    const app = await openAt(15);
    const { player, store, playing } = app;
    expect(player.view().volume.blockingRecord).toEqual({ lsn: 1004, group: 0, acked: 3 });
    expect(store.getState().focusGroup).toBe(0);
    expect(statusGroupId(player.view())).toBe(0);
    expect(new SandboxPresenter(playing).screen().moment.group.id).toBe(0);
    expect(sandboxHeadline(app)).toBe(
      'LSN 1004 in group 0 has only three acks, so the VCL stays at 1003.',
    );
  });

  it.each(VIEWPORT_SIZES)('is explained in the Log view at $widthPx px', async (size) => {
    const { player } = await openAt(15);
    const options = {
      selected: null,
      hovered: null,
      columnPx: null,
      scrollColumns: 0,
      cursor: null,
    };
    const { layout, scene } = renderLogPicture(
      copiesOf(player.view(), player.events(), null),
      options,
      testViewport(size),
    );
    expect(layout.caption.text).toBe(
      'LSN 1004 in group 0 has only three acks, so the VCL stays at 1003. The VDL is 1002, where the last whole mini-transaction ends.',
    );
    expect(sceneTexts(scene)).toEqual(expect.arrayContaining(['VDL 1002', 'VCL 1003', '1004']));
    expect(sceneItems(scene).filter(({ id }) => id.endsWith('.ack-1004'))).toHaveLength(3);
  });

  it('is not reported for records that are merely on their way', () => {
    const runner = new DemonstrationRunner('slow-node');
    let pendingCount = 0;
    for (let ms = 0; ms < 60; ms += 0.125) {
      const { volume } = runner.runToMs(ms).view;
      if (volume.allocated > volume.vcl) pendingCount++;
      expect(volume.blockingRecord).toBeUndefined();
    }
    expect(pendingCount).toBeGreaterThan(20);
  });
});
