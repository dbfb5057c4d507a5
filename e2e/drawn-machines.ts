/** Finds machines where the canvas draws them, so that tests need not trust their buttons. */
import type { Page } from '@playwright/test';
import { messageBounds } from '../src/graphics/scene/cluster/messages/drop-targets.ts';
import { boundsOf } from '../src/graphics/scene/cluster/subject/bounds.ts';
import type { DisplayItem, Point, Rect } from '../src/graphics/scene/drawing/display-list.ts';
import { contains, insetRect } from '../src/graphics/scene/drawing/geometry.ts';
import { expect } from './fixtures.ts';

export const POINTERS = {
  mouse: { viewport: { width: 1_536, height: 695 }, hasTouch: false },
  touch: { viewport: { width: 393, height: 659 }, hasTouch: true, isMobile: true },
} as const;

type Drawn = Rect & { readonly id: string; readonly role: string };

/** Returns the bounds of everything on the canvas, in the window's coordinates. */
export async function readDrawn(page: Page): Promise<readonly Drawn[]> {
  const { items, x, y } = await page.evaluate(() => {
    const { x, y } = document.querySelector('#stage canvas')!.getBoundingClientRect();
    return { x, y, items: window.redoscope!.displayList() as readonly DisplayItem[] };
  });
  return items.map((item) => {
    const box = boundsOf(item);
    return { ...box, id: item.id, role: item.role, x: box.x + x, y: box.y + y };
  });
}

export const drawnBox = async (page: Page, id: string): Promise<Rect> =>
  (await readDrawn(page)).find((each) => each.id === id)!;

/** Returns the machines that show a power icon. */
function killableIn(drawn: readonly Drawn[]): readonly Drawn[] {
  const has = (id: string) => drawn.some((each) => each.id === id);
  return drawn
    .filter(({ id }) => id.endsWith('.plate'))
    .map((plate) => ({ ...plate, id: plate.id.replace('.plate', '') }))
    .filter(({ id }) => has(`${id}.icon-power`));
}

/** Runs in the page. Returns the middles of the magnifiers and machines' menus that this kind of pointer gets to see. */
const readIcons = (isTouch: boolean): readonly Point[] =>
  [
    ...document.querySelectorAll(
      ':is([data-tone=open], [data-menu-of]:not([data-menu-kind=zone], [data-tile])) svg',
    ),
  ].flatMap((icon) => {
    if (isTouch && !icon.checkVisibility({ visibilityProperty: true })) return [];
    const { x, y, width, height } = (isTouch ? icon : icon.parentElement!).getBoundingClientRect();
    return { x: x + width / 2, y: y + height / 2 };
  });

/** Runs in the page. An opened machine has a button for closing it, and for each page and record. */
function readInsideButtons(): readonly Rect[] {
  const close = document.querySelector('[data-tone=open][aria-expanded=true]');
  const inside = document.querySelectorAll('[data-tone=info]');
  return (close ? [close, ...inside] : []).map((button) => {
    const { x, y, width, height } = button.getBoundingClientRect();
    return { x: x - 2, y: y - 2, w: width + 4, h: height + 4 };
  });
}

function gridIn({ x, y, w, h }: Rect): readonly Point[] {
  const shares = Array.from({ length: 9 }, (_, k) => k / 8);
  return shares.flatMap((dx) => shares.map((dy) => ({ x: x + dx * w, y: y + dy * h })));
}

/** Returns points all over each killable machine, except on the things that take their own clicks. */
export async function readKillPoints(page: Page, isTouch: boolean) {
  const drawn = await readDrawn(page);
  const icons = await page.evaluate(readIcons, isTouch);
  const exceptions = [
    ...(await page.evaluate(readInsideButtons)),
    // An icon in a node's corner has most of its 44 px button below it.
    ...icons.map((at) => insetRect({ ...at, w: 0, h: isTouch ? 11 : 0 }, -21, -25)),
    ...drawn.filter(({ role }) => role === 'flight').map((box) => insetRect(box, -4)),
    // A small record's button is up to 24 pixels wide.
    ...drawn
      .filter(({ id }) => !isTouch && /\.record-\d+$/.test(id))
      .map((box) => messageBounds(insetRect(box, -2), 28)),
  ];
  return killableIn(drawn).map((box) => ({
    id: box.id,
    points: gridIn(insetRect(box, 5)).filter(
      (at) => !exceptions.some((each) => contains(each, at)),
    ),
  }));
}

/** Runs in the page. A message's button passes on the clicks that miss the message, so it is skipped. */
export const findStrayPoints = (machines: Awaited<ReturnType<typeof readKillPoints>>) =>
  machines.flatMap(({ id, points }) =>
    points.flatMap(({ x, y }) => {
      const top = document
        .elementsFromPoint(x, y)
        .find((each) => !each.matches('[data-tone=drop]'));
      return top?.matches(
        `[data-target="${id}"], [data-tone=kill][aria-hidden]:has(+ [data-target="${id}"])`,
      )
        ? []
        : `${id} at ${x}, ${y}: ${top?.ariaLabel}`;
    }),
  );

export const pressAt = (page: Page, { x, y }: Point, isTouch: boolean): Promise<void> =>
  isTouch ? page.touchscreen.tap(x, y) : page.mouse.click(x, y);

/** Clicks or taps a point, and expects that to kill or restart the machine. */
export async function expectToggles(
  page: Page,
  id: string,
  at: Point,
  isTouch: boolean,
): Promise<void> {
  const readActs = () =>
    page.evaluate(() => window.redoscope!.run().interventions.map((each) => JSON.stringify(each)));
  const before = await readActs();
  await pressAt(page, at, isTouch);
  const readAdded = async () =>
    (await readActs()).filter((each) => !before.includes(each)).map((each) => JSON.parse(each).act);
  await expect
    .poll(readAdded, `${id} at ${at.x}, ${at.y}`)
    .toContainEqual({ op: expect.stringMatching(/^(crash|restore)$/), target: id });
}
