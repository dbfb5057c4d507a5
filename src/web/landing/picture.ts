import type { Measure } from '../../graphics/scene/drawing/display.ts';
import type { Picture, Spot } from '../../graphics/scene/drawing/picture.ts';
import { described } from '../../graphics/scene/landing/described.ts';
import type { SimpleLayout } from '../../graphics/scene/landing/layout.ts';
import type { SimpleLook, SimpleMoment } from '../../graphics/scene/landing/simple-moment.ts';
import { createSimpleScene, hostsInSlots } from '../../graphics/scene/landing/simple-scene.ts';
import { machines } from './machines.ts';
import type { Origin } from './stepping/origins.ts';
import type { Stepping } from './stepping/stepping.ts';

export type SimpleSpot = Spot | Origin;

/** Makes pictures of the simple stage. `steps`: what only those need who go step by step, while somebody does. */
export function createSimplePicture(measure: Measure) {
  const { frame } = createSimpleScene(measure);
  let made: Pick<Picture<SimpleSpot>, 'spots' | 'description'> = { spots: [] };
  return (
    moment: SimpleMoment,
    layout: SimpleLayout,
    look: SimpleLook,
    steps?: Pick<Stepping, 'origins' | 'drawPage'>,
  ): Picture<SimpleSpot> => {
    const drawn = frame(moment, layout, look, steps?.drawPage);
    if (drawn.dirty.actors) {
      const hosts = hostsInSlots(moment);
      const originHits = steps?.origins(moment, layout) ?? [];
      const spots = [...machines(moment, hosts, layout, measure), ...originHits];
      made = { spots, description: described(moment, hosts) };
    }
    return { ...drawn, ...made };
  };
}
