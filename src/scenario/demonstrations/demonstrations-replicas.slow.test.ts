import { describe, expect, it } from 'vitest';
import { DemonstrationRunner } from './demonstration.testkit.ts';

describe('a replica that falls behind', () => {
  const demo = new DemonstrationRunner('fallen-behind').runToMs(7_500);

  it('keeps its cache after a short partition, but loses it after a two-second partition', () => {
    const [resumed] = demo.notesOfType('stream-resumed').filter(({ replica }) => replica === 'R1');
    const [behind] = demo.notesOfType('fallen-behind');
    expect(resumed?.atUs).toBeLessThan(2_500_000);
    expect(behind).toMatchObject({ replica: 'R1', limitUs: 1_000_000 });
    expect(behind?.atUs).toBeGreaterThan(4_600_000);
    expect(behind?.lagUs).toBeGreaterThan(1_000_000);
  });

  it('rejoins without copying any data, and never delays commits', () => {
    const after = demo.view.instances.find(({ id }) => id === 'R1');
    expect(after?.state).toBe('open');
    expect(demo.view.volume.vdl - (after?.readPoint ?? 0)).toBeLessThan(20);
    const attached = demo.events.find(({ envelope }) => envelope.type === 'ATTACHED');
    expect(Object.keys(attached?.envelope.message ?? {})).not.toContain('pages');
    const waits = demo.notesOfType('commit-returned').map(({ waitedUs }) => waitedUs);
    expect(waits.length).toBeGreaterThan(1_000);
    expect(Math.max(...waits)).toBeLessThan(5_000);
  });
});
