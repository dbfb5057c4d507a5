import { describe, expect, it } from 'vitest';
import { createHomeRun, HOME_START_POSITION } from '../../scenario/home-run.ts';
import { endOfInstant } from '../../sim/engine/time.ts';
import { createPlayer } from '../player/create-player.ts';
import { FakeFrames } from '../player/player.testkit.ts';
import { animate, play, type TravelDeps, timeLapse } from './legs.ts';
import { arrive, isTimeRunning, type Legs, type TripEnd, travelerOf } from './traveler.ts';

const SPAN_US = 10_000;
const TO_US = HOME_START_POSITION.timeUs + SPAN_US;
const FRAME_MS = 50;

/** Each takes about two seconds. */
const WAYS: readonly [string, (deps: TravelDeps) => Legs][] = [
  ['an animation', (deps) => animate(deps, endOfInstant(TO_US), 2_000)],
  ['a time-lapse', (deps) => timeLapse(deps, { toUs: TO_US, strideUs: SPAN_US / 5, jumpMs: 500 })],
  ['playback', (deps) => play(deps, TO_US, SPAN_US / 2)],
];

describe.each(WAYS)('a trip by %s', (_, legs) => {
  function setOff(isMotionReduced = false) {
    const [frames, reducedMotion] = [new FakeFrames(), () => isMotionReduced];
    const { player, director } = createPlayer(frames, createHomeRun(), { reducedMotion });
    player.seek(HOME_START_POSITION);
    const [ends, rateUs]: [TripEnd[], number] = [[], player.rateUs()];
    const onEnd = (end: TripEnd) => ends.push(end);
    travelerOf(player).go(legs({ player, frames, reducedMotion }), { onEnd });
    return { player, director, frames, ends, rateUs };
  }

  function travelPartWay() {
    const { player, director, frames, ends, rateUs } = setOff();
    const wait = (ms: number): void => frames.advance(ms, FRAME_MS);
    wait(700);
    expect(isTimeRunning(player)).toBe(true);
    expect(player.shownUs()).toBeGreaterThan(HOME_START_POSITION.timeUs);
    const expectStill = (): void => {
      const shownUs = player.shownUs();
      wait(10_000);
      expect(player.shownUs()).toBe(shownUs);
      expect(shownUs).toBeLessThan(TO_US);
    };
    const expectArrival = (): void => {
      wait(10_000);
      expect([ends, player.position().timeUs]).toEqual([['arrived'], TO_US]);
      expect([isTimeRunning(player), player.rateUs()]).toEqual([false, rateUs]);
    };
    return { player, director, frames, ends, rateUs, expectStill, expectArrival };
  }

  it('arrives, at the speed that the user had', () => travelPartWay().expectArrival());

  it('stops for Pause', () => {
    const { player, ends, rateUs, expectStill } = travelPartWay();
    player.pause();
    expectStill();
    expect([ends, isTimeRunning(player), player.rateUs()]).toEqual([['stopped'], false, rateUs]);
  });

  it('waits for a dialog', () => {
    const { director, expectStill, expectArrival } = travelPartWay();
    const close = director.hold();
    expectStill();
    close();
    expectArrival();
  });

  it('waits for a hidden tab', () => {
    const { frames, ends, expectStill, expectArrival } = travelPartWay();
    frames.setVisible(false);
    expectStill();
    frames.setVisible(true);
    frames.advance(4 * FRAME_MS, FRAME_MS);
    expect(ends).toEqual([]);
    expectArrival();
  });

  it.each([false, true])('arrives at once when asked, under a dialog: %s', (hasDialog) => {
    const { player, director, ends, rateUs } = travelPartWay();
    if (hasDialog) director.hold();
    expect(arrive(player)).toBe(true);
    expect([ends, player.position().timeUs, player.rateUs()]).toEqual([['arrived'], TO_US, rateUs]);
    expect([player.state(), arrive(player)]).toEqual(['paused', false]);
  });

  it('is a cut if motion is reduced', () => {
    const { player, ends } = setOff(true);
    expect([ends, player.position().timeUs]).toEqual([['arrived'], TO_US]);
  });

  it('gives way to a kill, which applies at the moment shown', () => {
    const { player, ends, rateUs, expectStill } = travelPartWay();
    const shownUs = player.shownUs();
    player.executeAct({ op: 'crash', target: 'A1' });
    expect(player.run().interventions.at(-1)?.at.timeUs).toBeCloseTo(shownUs, -1);
    expectStill();
    expect([ends, player.rateUs()]).toEqual([['replaced'], rateUs]);
  });
});

it.each([
  [false, ['replaced']],
  [true, []],
])('an act during playback ends a trip, unless it survives acts: %s', (survivesActs, expected) => {
  const frames = new FakeFrames();
  const { player } = createPlayer(frames, createHomeRun());
  player.seek(HOME_START_POSITION);
  const ends: TripEnd[] = [];
  const legs = play({ player, frames, reducedMotion: () => false }, 900_000, 1_000);
  travelerOf(player).go(legs, { survivesActs, onEnd: (end) => ends.push(end) });
  player.executeAct({ op: 'crash', target: 'A1' });
  expect(ends).toEqual(expected);
  player.seek(HOME_START_POSITION);
  expect(ends).toEqual(['replaced']);
});
