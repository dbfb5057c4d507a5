/**
 * The test page for `picture-host.slow.spec.ts`: a picture with two hit targets.
 */
import { PictureHost } from '../../src/graphics/host/picture-host.ts';
import type { HitTarget, Viewport } from '../../src/graphics/scene/drawing/picture.ts';

const LEFT: HitTarget = {
  ...{ id: 'left', name: 'Left', entity: { kind: 'node', id: 'A1' } },
  ...{ x: 50, y: 100, w: 60, h: 40 },
};
/** A deferred hit target, which gets no DOM button until the user interacts with the picture. */
const RIGHT: HitTarget = { ...LEFT, id: 'right', name: 'Right', x: 290, isDeferred: true };

const picture = ({ widthPx: width, heightPx: height }: Viewport) => ({
  scene: { width, height, background: 'white', ground: [], actors: [], front: [] },
  hitTargets: [LEFT, RIGHT],
  description: `Two boxes on ${width} by ${height}`,
});

const container = document.createElement('main');
container.style.cssText = 'position:relative;width:400px;height:300px';
document.body.style.margin = '0';
document.body.append(container);
const reportInTitle = (text: string): void => {
  document.title = text;
};
const host = new PictureHost(container, {
  onInvalidate: () => host.show(picture),
  activate: ({ name }) => reportInTitle(`pressed ${name}`),
  openMenu: ({ kind, id }) => reportInTitle(`menu of ${kind} ${id}`),
});
host.show(picture);
