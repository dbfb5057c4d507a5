import { describe, expect, it } from 'vitest';
import { createHomeRun } from '../../scenario/home-run.ts';
import { endOfInstant } from '../../sim/engine/time.ts';
import { createPlayer } from '../player/create-player.ts';
import { FakeFrames } from '../player/player.testkit.ts';
import type { Mode, TourPhase } from './director-machine.ts';

const MODES = ['live', 'racing', 'stepping', 'replaying', 'teaching'] as const;
const AT = endOfInstant(1_000);

/** Every driver only records its calls. */
function createStage(mode: Mode, phase: TourPhase = 'none') {
  const { director, player } = createPlayer(new FakeFrames(), createHomeRun());
  const calls: string[] = [];
  const facts = { hasStop: true, isLent: false, keepsDetour: false };
  const record = (name: string) => (): true => calls.push(name) > 0 || true;
  for (const role of MODES)
    director.cast(role, {
      move: () => facts.hasStop && record(`${role} moves`)(),
      leadOn: record(`${role} leads on`),
      start: record('start'),
      leave: record(`${role} leaves`),
      continuesAnswer: () => facts.isLent,
      isPlaying: () => false,
      toggle: record('replay toggles'),
      cancel: record('replay ends'),
    });
  director.cast('tour', {
    move: record('tour moves'),
    returnToMoment: record('tour returns'),
    lends: () => facts.isLent,
    keepsDetour: () => facts.keepsDetour,
  });
  if (mode === 'replaying') director.startReplay(AT);
  else if (mode !== 'live') director.setStarted(mode, true);
  director.setTour(phase);
  return { director, player, calls, facts };
}

describe.each(MODES)('while %s', (mode) => {
  it.each([
    ['none', {}, `${mode} moves`],
    ['none', { hasStop: false }, `${mode} leads on`],
    ['moment', {}, 'tour moves'],
    ['moment', { isLent: true }, `${mode} moves`],
    ['moment', { isLent: true, hasStop: false, keepsDetour: true }, 'tour moves'],
    ['detour', {}, 'tour moves'],
    ['detour', { keepsDetour: true }, 'tour returns'],
    ['detour', { keepsDetour: true, isLent: true }, `${mode} moves`],
    ['detour', { keepsDetour: true, isLent: true, hasStop: false }, 'tour returns'],
  ] as const)('the remote does one thing, with the tour at %s and %o', (phase, given, call) => {
    const { director, calls, facts } = createStage(mode, phase);
    Object.assign(facts, given);
    void director.remote(1);
    expect(calls).toEqual([call]);
  });

  it('the screen’s buttons bypass a tour, and an inner press never leads on', () => {
    const { director, calls, facts } = createStage(mode, 'detour');
    Object.assign(facts, { keepsDetour: true, hasStop: false });
    expect([director.move(1, 'inner'), director.move(1)]).toEqual([false, true]);
    expect(calls).toEqual([`${mode} leads on`]);
  });

  it('the main button runs the mode’s own action', () => {
    const { director, calls } = createStage(mode);
    void director.main();
    const own: Partial<Record<Mode, string>> = { live: 'start', replaying: 'replay toggles' };
    expect(calls).toEqual([own[mode] ?? `${mode} moves`]);
  });

  it('Escape leaves the mode, except in a tour', () => {
    const { director, calls } = createStage(mode, 'moment');
    expect(director.escape()).toBe(false);
    director.setTour('none');
    void director.escape();
    expect(calls).toEqual([`${mode} leaves`]);
  });
});

it('returns to a covered mode, unless that has ended meanwhile', () => {
  const { director } = createStage('racing');
  const modeAfter = (mode: 'racing' | 'stepping' | 'teaching', isStarted: boolean) => {
    director.setStarted(mode, isStarted);
    return director.mode();
  };
  expect([
    modeAfter('stepping', true),
    modeAfter('teaching', true),
    modeAfter('stepping', false),
    modeAfter('teaching', false),
    modeAfter('racing', false),
  ]).toEqual(['stepping', 'teaching', 'teaching', 'racing', 'live']);
});

it.each([
  ['a seek', 'live', ({ director }) => director.seek(AT)],
  ['a step', 'live', ({ director }) => director.step('event', 1)],
  ['a program’s play', 'live', ({ director }) => director.play()],
  ['a lesson', 'teaching', ({ director }) => director.setStarted('teaching', true)],
] as [string, Mode, (stage: ReturnType<typeof createStage>) => void][])(
  '%s ends a replay for good',
  (_, mode, act) => {
    const stage = createStage('replaying');
    const { director, calls } = stage;
    act(stage);
    expect([director.mode(), director.returnTo(), calls]).toEqual([mode, null, ['replay ends']]);
    director.setStarted('teaching', false);
    expect(director.mode()).toBe('live');
  },
);

it('lets a driver’s own events change the mode within a press', () => {
  const { director } = createStage('live');
  director.cast('live', {
    start() {
      director.setStarted('stepping', true);
      return director.hasSteps();
    },
  });
  expect([director.main(), director.mode()]).toEqual([true, 'stepping']);
});

it('plays and pauses the player, except in a replay', () => {
  const { director, player, calls } = createStage('live');
  director.toggle();
  expect(player.state()).toBe('playing');
  director.toggle();
  director.startReplay(AT);
  director.toggle();
  expect([player.state(), calls]).toEqual(['paused', ['replay toggles']]);
});
