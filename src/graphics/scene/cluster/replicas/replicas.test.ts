import { range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import type { ClusterModel } from '../../../../analysis/cluster/model.ts';
import {
  addReplicas,
  modelOf,
  openRun,
} from '../../../../analysis/cluster/replicas/replicas.testkit.ts';
import { addInstanceAct } from '../../../../scenario/acts/click-action.ts';
import { createTerabyteRun } from '../../../../scenario/terabyte-run.ts';
import { center, contains, encloses, insetRect, overlaps } from '../../drawing/geometry.ts';
import { type HitTarget, hitTargetAt, type PictureSize } from '../../drawing/picture.ts';
import { estimateTextWidth } from '../../measure.testkit.ts';
import { findIllegibleTexts, sceneItems, textBounds } from '../../texts.testkit.ts';
import { createClusterRenderer } from '../cluster-picture.ts';
import { elementBox } from '../menus/machine-buttons.ts';
import { clusterViewportIn } from '../viewport.ts';

/** The picture's size in windows of 1920 × 911, 1536 × 695 and 393 × 659. */
const LARGE = { widthPx: 1_488, heightPx: 775 };
const LAPTOP = { widthPx: 1_167, heightPx: 561 };
const PHONE = { widthPx: 393, heightPx: 391 };

function draw(model: ClusterModel, size: PictureSize, shownUs = 0, isPlaying = false) {
  const picture = createClusterRenderer(estimateTextWidth)(model, clusterViewportIn(size), {
    theme: 'light',
    shownUs,
    isPlaying,
    rateUs: 500,
    reducedMotion: true,
    hasMenus: true,
    offersReplica: true,
  });
  const items = new Map(sceneItems(picture.scene).map((item) => [item.id, item]));
  const text = (id: string) => {
    const item = items.get(id);
    return item?.kind === 'text' ? item.text : undefined;
  };
  return { ...picture, items, text };
}

/** Returns the models with 1 to 15 replicas, without the messages that would cross the labels. */
function grow(run = openRun()): readonly ClusterModel[] {
  return range(15).map((k) => ({
    ...modelOf(addReplicas(run, Math.min(1, k)).until('mtr-closed').after(50_000)),
    flights: [],
  }));
}

const MODELS = { '10 GB': grow(), '1 TB': grow(openRun(createTerabyteRun())) };

describe.each(['10 GB', '1 TB'] as const)('with 1 to 15 replicas at %s', (volume) => {
  describe.each([LARGE, LAPTOP, PHONE])('in $widthPx × $heightPx', (size) => {
    const pictures = MODELS[volume].map((model) => draw(model, size));

    it('names each replica, and wires it to the client and to the writer', () => {
      const missing = pictures.flatMap(({ items }, k) =>
        range(1, k + 2)
          .flatMap((n) => [
            `R${n}.name`,
            `R${n}.page`,
            `wire:client-R${n}.wire`,
            `wire:W-R${n}.wire`,
          ])
          .filter((id) => !items.has(id))
          .map((id) => `${id} of ${k + 1}`),
      );
      expect(missing).toEqual([]);
    });

    it('keeps the labels legible and inside their cards', () => {
      for (const { scene, boxes } of pictures) {
        expect(findIllegibleTexts(scene)).toEqual([]);
        const outside = sceneItems(scene).filter(
          (item) =>
            item.kind === 'text' &&
            /^[RW]\d*$/.test(item.of ?? '') &&
            !encloses(insetRect(boxes[item.of!]!, -1), textBounds(item)),
        );
        expect(outside).toEqual([]);
      }
    });

    it('keeps the hexagon inside the writer', () => {
      for (const { boxes } of pictures) expect(encloses(boxes['W']!, boxes['group']!)).toBe(true);
    });

    it('offers a replica, with the count, until there are 15', () => {
      expect(pictures.map(({ text }) => text('offer.count'))).toEqual([
        ...range(1, 15).map((count) => `${count} of 15`),
        undefined,
      ]);
      for (const picture of pictures.slice(0, -1)) {
        const offer = picture.hitTargets.find(({ id }) => id === 'add:replica')!;
        expect(offer.w >= 70 && offer.h >= 20).toBe(true);
        const cards = [...picture.layout.instances.keys()].map((id) => picture.boxes[id]!);
        expect(cards.filter((card) => overlaps(card, offer))).toEqual([]);
      }
    });

    // A finger's cover goes by itself.
    if (size !== PHONE)
      it('keeps the middle of a new replica away from a mouse that rests on the middle of the offer', () => {
        const middleOf = (k: number, isIt: (target: HitTarget) => boolean) => {
          const { hitTargets } = pictures[k]!;
          return center(elementBox(hitTargets.find(isIt)!, hitTargets));
        };
        const covered = range(1, 15).filter((k) => {
          const offer = middleOf(k - 1, ({ id }) => id === 'add:replica');
          const replica = middleOf(k, ({ entity }) => entity?.id === `R${k + 1}`);
          return Math.max(Math.abs(offer.x - replica.x), Math.abs(offer.y - replica.y)) <= 7;
        });
        expect(covered).toEqual([]);
      });

    it('leaves the middle of each button to that button', () => {
      for (const picture of pictures) {
        const covered = picture.hitTargets.filter((target) => {
          const { x, y } = center(elementBox(target, picture.hitTargets));
          return !target.gridKeys && hitTargetAt(picture, x, y) !== target;
        });
        expect(covered.map(({ id }) => id)).toEqual([]);
      }
    });

    it('moves the storage nodes only among tiles, and there at most once', () => {
      const places = new Set(
        pictures.map(({ boxes }) => JSON.stringify([boxes['A1'], boxes['C2']])),
      );
      expect(places.size).toBeLessThanOrEqual(volume === '10 GB' ? 1 : 2);
    });
  });
});

it('gives the share and the lag of each of ten replicas on a laptop, and of all in the description', () => {
  const { text } = draw(MODELS['10 GB'][9]!, LAPTOP);
  for (const id of range(1, 11).map((n) => `R${n}`)) {
    expect(text(`${id}.share`), id).toMatch(/read/);
    expect(text(`${id}.lag`), id).toMatch(/^\d\.\d\sms/);
  }
  expect(draw(MODELS['10 GB'][14]!, PHONE).description).toMatch(
    /Read replica R12 in AZ A: healthy, (gets reads|\d+ of \d+ reads?), \d\.\d\sms behind\./,
  );
});

it.each(['10 GB', '1 TB'] as const)(
  'gives the figures of any of 15 replicas at %s when it is pointed at',
  (volume) => {
    const { boxes, explainAt } = draw(MODELS[volume][14]!, LAPTOP);
    for (const id of range(1, 16).map((n) => `R${n}`)) {
      const { x, y } = boxes[id]!;
      expect(explainAt?.({ x: x + 2, y: y + 2 })?.text).toMatch(
        new RegExp(`^${id}: .*read.*, .* behind$`),
      );
    }
  },
);

it('keeps the label of a new replica off the stopwatch during playback', () => {
  const model = modelOf(openRun().act(addInstanceAct('C')).after(5_000), {
    show: ['replica activity', 'read load'],
    subject: { parts: ['machine:R2'], label: 'a new replica starts' },
    stopwatch: { fromUs: 0, since: 'since the replica was added' },
  });
  const { subject, text } = draw(model, LAPTOP, 1_300_000, true);
  expect(subject?.label).toBeTruthy();
  expect(text('elapsed.since')).toMatch(/simulated/);
});

it.each([2, 3, 4, 9, 12, 15])(
  'R%i starts empty, fetches the page, and then holds its word',
  (n) => {
    const run = addReplicas(openRun(), n - 2).after(4_000_000);
    const id = `R${n}`;
    const frame = () => draw(modelOf(run), LAPTOP, run.source().view.timeUs);
    addReplicas(run);
    expect(frame().items.get(`${id}.page`)).toHaveProperty('dash');
    const findPage = () => {
      const { flights, row } = modelOf(run);
      return flights.find(
        ({ kind, to, page }) => kind === 'page' && to === id && page === row?.page,
      );
    };
    do run.until('page-answered');
    while (!findPage());
    const page = findPage()!;
    run.to(page.dueUs - 1);
    const arriving = frame();
    const word = arriving.text(`${page.id}.glyph-value`);
    expect(word).toMatch(/^“\$\d+”$/);
    const glyph = arriving.items.get(`${page.id}.glyph-value`)!;
    expect(glyph.kind === 'text' && contains(insetRect(arriving.boxes[id]!, -50), glyph)).toBe(
      true,
    );
    expect(arriving.text(`${id}.page-value`)).toBeUndefined();
    run.to(page.dueUs);
    expect(word).toContain(frame().text(`${id}.page-value`));
  },
);
