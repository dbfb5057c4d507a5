import { LifecycleTracker } from '../../../app/reading/tales.ts';
import type { RunPlayer } from '../../../app/run/run-player.ts';
import { layoutLanding } from '../../../graphics/scene/landing/layout.ts';
import { createLandingScene } from '../../../graphics/scene/landing/simple-scene.ts';
import { interventionsUpTo } from '../../../scenario/run.ts';
import type { GroupId } from '../../../sim/aurora/volume/record.ts';
import { type Read, readMoment } from '../../landing/read-moment.ts';
import { sentenceOf } from '../../landing/sentence.ts';
import type { Shoot, ShotSetting } from './shots.ts';

/** The six copies and their sentence, as the simple stage has them. */
export function createLandingFrameBuilder(
  player: RunPlayer,
  group: GroupId | null,
  setting: ShotSetting,
): Shoot {
  const { size, theme, rateUs, measure } = setting;
  const layout = layoutLanding(size.width, size.height);
  const reader = new LifecycleTracker(player);
  const { frame } = createLandingScene(measure);
  let read: Read | null = null;
  return (shownUs) => {
    const view = player.view();
    const lifecycles = reader.current();
    if (read?.view !== view || read.lifecycles !== lifecycles)
      read = readMoment(view, lifecycles, group, { page: null, selectedLsn: null });
    const display = { theme, shownUs, rateUs, reducedMotion: false };
    const now = player.position();
    const done = interventionsUpTo(player.run(), now);
    const { headline } = sentenceOf({ ...read, done, lost: reader.lostCommitLsn() });
    return {
      ...frame(read.moment, layout, display),
      sentence: headline,
      captionY: layout.captionY,
    };
  };
}
