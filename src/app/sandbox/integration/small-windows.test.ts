import { expect, it } from 'vitest';
import { RunSource } from '../../../analysis/cluster/run-source.testkit.ts';
import { findIllegibleTexts } from '../../../graphics/scene/texts.testkit.ts';
import { createHomeRun, HOME_START_POSITION } from '../../../scenario/home-run.ts';
import { pictureOf, viewportInEmbed, viewportInWindow } from '../picture.testkit.ts';

const HOME = new RunSource(createHomeRun()).to(HOME_START_POSITION.timeUs).source();
const TWELVE_NODES = RunSource.preset('fallen-behind').source();

it.each([
  [932, 430],
  [844, 390],
  [667, 375],
  [640, 360],
])('a window of %i × %i has rows that can be tapped, with their values', (widthPx, heightPx) => {
  const { hitTargets, texts, scene } = pictureOf(HOME, viewportInWindow(widthPx, heightPx));
  for (const { host } of HOME.group.segments) {
    expect(hitTargets.find(({ id }) => id === host)?.h).toBeGreaterThanOrEqual(24);
    expect(texts.filter(({ of }) => of === host).map(({ text }) => text)).toEqual(
      expect.arrayContaining([host, '“$12”', expect.stringMatching(/^“?\$30”?$/)]),
    );
  }
  expect(findIllegibleTexts(scene)).toEqual([]);
});

it.each([400, 480, 560])('an embed of the published height %i names its nodes', (heightPx) => {
  for (const widthPx of [328, 358, 400, 599, 700, 960])
    for (const source of [HOME, TWELVE_NODES]) {
      const { texts } = pictureOf(source, viewportInEmbed(widthPx, heightPx));
      expect(
        texts.map(({ text }) => text),
        `${widthPx}`,
      ).toEqual(expect.arrayContaining(source.group.segments.map(({ host }) => host)));
    }
});
