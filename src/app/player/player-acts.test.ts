import { describe, expect, it } from 'vitest';
import { crashAct, createToyPlayer, positionAt, toyRun } from './player.testkit.ts';

describe('intervening', () => {
  it('applies the act at the current position and returns its description', () => {
    const { player } = createToyPlayer();
    player.seek(positionAt(600));
    expect(player.intervene(crashAct('B2'))).toBe('B2 killed at 0.600 ms');
    expect(player.run().interventions).toEqual([
      { at: { timeUs: 600, n: 0 }, act: crashAct('B2') },
    ]);
    expect(player.position()).toEqual({ timeUs: 600, n: 1 });
    expect(player.shownUs()).toBe(600);
  });

  it('can insert an act between events of the same microsecond', () => {
    const { player } = createToyPlayer();
    player.seek(positionAt(500, 1));
    player.intervene(crashAct('B2'));
    expect(player.run().interventions[0]?.at).toEqual({ timeUs: 500, n: 1 });
  });

  it('does not interrupt playback', () => {
    const { player, frames } = createToyPlayer();
    player.play();
    frames.advance(100);
    const shown = player.shownUs();
    player.intervene(crashAct('B2'));
    expect([player.state(), player.shownUs()]).toEqual(['playing', shown]);
    frames.advance(100);
    expect(player.shownUs()).toBeGreaterThan(shown);
  });

  it('undo and redo restore the same hashes at the same time', () => {
    const { player } = createToyPlayer();
    player.seek(positionAt(600));
    const clean = player.hash();
    player.intervene(crashAct('B2'));
    const hashAfterAct = player.hash();
    expect(hashAfterAct).not.toBe(clean);
    expect([player.undo(), player.hash(), player.position()]).toEqual([
      true,
      clean,
      { timeUs: 600, n: 0 },
    ]);
    expect([player.redo(), player.hash(), player.shownUs()]).toEqual([true, hashAfterAct, 600]);
  });

  it('keeps the current time when an earlier act is undone', () => {
    const { player } = createToyPlayer();
    player.seek(positionAt(600));
    player.intervene(crashAct('B2'));
    player.seek(positionAt(2_000));
    player.undo();
    expect(player.shownUs()).toBe(2_000);
    const fresh = createToyPlayer().player;
    fresh.seek(positionAt(2_000));
    expect(player.hash()).toBe(fresh.hash());
  });

  it('clears the redo stack after a new act', () => {
    const { player } = createToyPlayer();
    player.intervene(crashAct('B2'));
    player.undo();
    expect([player.canUndo(), player.canRedo()]).toEqual([false, true]);
    player.intervene(crashAct('C1'));
    expect([player.canUndo(), player.canRedo()]).toEqual([true, false]);
    expect(player.undo()).toBe(true);
    expect(player.undo()).toBe(false);
  });

  it('can undo acts that the run was opened with', () => {
    const { player } = createToyPlayer();
    player.open(
      { ...toyRun, interventions: [{ at: positionAt(300, 0), act: crashAct('B2') }] },
      positionAt(900),
    );
    expect(player.undo()).toBe(true);
    expect(player.run().interventions).toEqual([]);
    expect(player.redo()).toBe(true);
    expect(player.run().interventions).toHaveLength(1);
  });

  it('at an earlier position saves the original run as a branch that can be restored', () => {
    const { player } = createToyPlayer();
    player.seek(positionAt(600));
    player.intervene(crashAct('B2'));
    player.seek(positionAt(2_000));
    player.intervene(crashAct('C1'));
    player.seek(positionAt(1_000));
    const former = player.hash();
    player.intervene(crashAct('A1'));
    expect(player.run().interventions.map(({ act }) => act)).toEqual([
      crashAct('B2'),
      crashAct('A1'),
    ]);
    expect(player.branches().map(({ title }) => title)).toEqual(['C1 killed at 2.000 ms']);
    const [branch] = player.branches();
    expect(player.switchToBranch(branch!.id)).toBe(true);
    expect(player.hash()).toBe(former);
    expect(player.run().interventions.map(({ act }) => act)).toEqual([
      crashAct('B2'),
      crashAct('C1'),
    ]);
    expect(player.branches().map(({ title }) => title)).toEqual(['A1 killed at 1.000 ms']);
    expect(player.switchToBranch(99)).toBe(false);
  });

  it('is rejected with a message when the run has reached the action limit', () => {
    const { player } = createToyPlayer();
    const interventions = Array.from({ length: 2_000 }, (_, i) => ({
      at: positionAt(i, 0),
      act: crashAct('B2'),
    }));
    player.open({ ...toyRun, interventions }, positionAt(2_500));
    expect(player.intervene(crashAct('C1'))).toMatch(/reached the limit of 2,000 actions/);
    expect(player.run().interventions).toBe(interventions);
    player.undo();
    expect(player.intervene(crashAct('C1'))).toMatch(/C1 killed/);
  });

  it('at an earlier position creates a branch that undo removes and redo restores', () => {
    const { player } = createToyPlayer();
    player.seek(positionAt(4_000));
    player.seek(positionAt(1_000));
    player.intervene(crashAct('A1'));
    const branches = player.branches();
    expect(branches).toHaveLength(1);
    player.undo();
    expect(player.branches()).toEqual([]);
    player.redo();
    expect(player.branches()).toEqual(branches);
  });

  it('undo of a run replacement restores the branches of the previous run', () => {
    const { player } = createToyPlayer();
    player.seek(positionAt(4_000));
    player.seek(positionAt(1_000));
    player.intervene(crashAct('A1'));
    const branches = player.branches();
    player.replaceRun({ ...player.run(), seed: 9 });
    expect(player.branches()).toEqual([]);
    player.undo();
    expect(player.branches()).toEqual(branches);
    player.redo();
    expect(player.branches()).toEqual([]);
  });

  it('keeps at most eight branches', () => {
    const { player } = createToyPlayer();
    for (let i = 12; i > 0; i--) {
      player.seek(positionAt(i * 1_000 + 500));
      player.seek(positionAt(i * 1_000));
      player.intervene(crashAct(`B${i}`));
    }
    expect(player.branches()).toHaveLength(8);
  });
});

describe('a replacement run', () => {
  it('starts at time zero, and can be undone and redone', () => {
    const { player } = createToyPlayer();
    player.seek(positionAt(600));
    player.intervene(crashAct('B2'));
    const changed = { ...toyRun, scenario: { ...toyRun.scenario, lengthUs: 5 } };
    player.replaceRun(changed);
    expect([player.run(), player.position(), player.edge()]).toEqual([
      changed,
      { timeUs: 0, n: 0 },
      { timeUs: 0, n: 0 },
    ]);
    player.seek(positionAt(900));
    expect(player.undo()).toBe(true);
    expect(player.run().scenario).toBe(toyRun.scenario);
    expect(player.run().interventions).toHaveLength(1);
    expect(player.position()).toEqual({ timeUs: 0, n: 0 });
    expect(player.redo()).toBe(true);
    expect(player.run()).toBe(changed);
  });

  it('starts at the given position, if there is one', () => {
    const { player } = createToyPlayer();
    player.replaceRun({ ...toyRun, seed: 9 }, positionAt(900));
    expect(player.position().timeUs).toBe(900);
  });

  it('plays if the previous run was playing, and is paused if it was paused', () => {
    const { player, frames } = createToyPlayer();
    const runSwitches = [
      () => player.keepPlayingAcross(() => player.open({ ...toyRun, seed: 8 })),
      () => player.replaceRun({ ...toyRun, seed: 9 }),
      () => player.undo(),
      () => player.redo(),
    ];
    player.play();
    for (const switchRun of runSwitches) {
      frames.advance(1_000);
      expect(player.count()).toBeGreaterThan(2);
      switchRun();
      expect([player.state(), player.position().timeUs]).toEqual(['playing', 0]);
    }
    for (const switchRun of runSwitches) {
      player.seek(positionAt(900));
      switchRun();
      expect([player.state(), player.position().timeUs]).toEqual(['paused', 0]);
    }
  });

  it('plays if the previous run had reached the end of its script', () => {
    const { player, frames } = createToyPlayer();
    const scenario = { ...toyRun.scenario, lengthUs: 2_000 };
    player.open({
      ...toyRun,
      scenario,
      interventions: [{ at: positionAt(500), act: crashAct('B2') }],
    });
    player.play();
    frames.advance(3_000);
    expect(player.isAtScriptEnd()).toBe(true);
    player.keepPlayingAcross(() => {});
    expect(player.state()).toBe('paused');
    player.keepPlayingAcross(() => player.open(toyRun));
    expect(player.state()).toBe('playing');
  });

  it('starts playing after a long seek to its opening position', () => {
    const { player, frames } = createToyPlayer();
    player.play();
    frames.costMs = 9;
    player.keepPlayingAcross(() => player.open({ ...toyRun, seed: 8 }, positionAt(900_000)));
    expect(player.state()).toBe('seeking');
    frames.costMs = 0;
    frames.advance(200);
    expect(player.state()).toBe('playing');
    expect(player.position().timeUs).toBeGreaterThanOrEqual(900_000);
  });
});
