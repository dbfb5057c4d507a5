import { describe, expect, it } from 'vitest';
import type { Scene } from '../scene/drawing/display-list.ts';
import { renderSceneSvg, SvgDefinitions } from './svg-painter.ts';
import { taperedOutline } from './taper.ts';
import { isZoomGesture, wheelZoomFactor } from './zoom-gestures.ts';

describe('zoom gestures', () => {
  it.each([
    [
      'a wheel without modifier keys scrolls the page',
      { type: 'wheel', ctrlKey: false, metaKey: false },
      false,
      false,
    ],
    ['a wheel with Ctrl zooms', { type: 'wheel', ctrlKey: true, metaKey: false }, false, true],
    [
      'one finger scrolls the page when not zoomed in',
      { type: 'touchstart', touches: [1] },
      false,
      false,
    ],
    ['two fingers zoom', { type: 'touchstart', touches: [1, 2] }, false, true],
    ['one finger pans when zoomed in', { type: 'touchstart', touches: [1] }, true, true],
    ['a drag does nothing when not zoomed in', { type: 'mousedown', button: 0 }, false, false],
    ['a drag pans when zoomed in', { type: 'mousedown', button: 0 }, true, true],
    [
      'a Control-click starts no drag',
      { type: 'mousedown', button: 0, ctrlKey: true },
      true,
      false,
    ],
    ['a double click is not a zoom', { type: 'dblclick', button: 0 }, true, false],
  ])('%s', (_, event, zoomed, expected) => {
    expect(isZoomGesture(event as unknown as Event, zoomed)).toBe(expected);
  });

  it.each([
    ['a notch in pixels', -120, 0, 1.25],
    ['a notch in lines', -3, 1, 1.25],
    ['a notch in pages', 1, 2, 0.8],
    ['a tiny trackpad pinch', -1, 0, 1.01],
    ['a sideways wheel', 0, 0, 1],
  ])('scales %s', (_, deltaY, deltaMode, factor) => {
    expect(wheelZoomFactor({ deltaY, deltaMode })).toBeCloseTo(factor, 3);
  });
});

describe('a message trail', () => {
  it('tapers from full width at its head to a point', () => {
    const outline = taperedOutline([0, 0, 10, 0, 20, 0], 4, 1);
    expect(outline).toEqual([0, 2, 10, 1, 20, 0, 20, 0, 10, -1, 0, -2]);
  });
  it('is empty if it has only one point', () => {
    expect(taperedOutline([5, 5], 4, 1)).toEqual([]);
  });
});

describe('the SVG painter', () => {
  const scene: Scene = {
    width: 100,
    height: 50,
    background: '#000',
    ground: [
      { kind: 'rect', id: 'a', role: 'band', x: 1, y: 2, w: 3, h: 4, r: 1, fill: '#111' },
      {
        kind: 'hatch',
        id: 'b',
        role: 'state',
        x: 0,
        y: 0,
        w: 9,
        h: 9,
        r: 2,
        stroke: '#f00',
        pitch: 6,
        width: 1,
      },
    ],
    actors: [
      { kind: 'circle', id: 'c', role: 'mark', x: 5, y: 5, r: 2, stroke: '#0f0', width: 2 },
      {
        kind: 'path',
        id: 'd',
        role: 'icon',
        d: 'M0 0L1 1',
        x: 2,
        y: 3,
        scale: 0.5,
        stroke: '#00f',
        width: 1,
      },
      { kind: 'lines', id: 'e', role: 'ruler', points: [0, 0, 1, 1, 2, 2, 3, 3], stroke: '#fff' },
      {
        kind: 'text',
        id: 'f',
        role: 'label',
        x: 9,
        y: 9,
        text: 'a < b & "c"',
        font: '500 12px X',
        size: 12,
        fill: '#eee',
        align: 'right',
        w: 20,
      },
    ],
    front: [
      {
        kind: 'poly',
        id: 'g',
        role: 'edge',
        points: [0, 0, 5, 5],
        stroke: '#333',
        dash: [1, 2],
        alpha: 0.5,
      },
      { kind: 'tail', id: 'h', role: 'tail', points: [0, 0, 10, 0], stroke: '#fa0', width: 4 },
      { kind: 'poly', id: 'i', role: 'mark', points: [0, 0, 1, 1], fill: '#fa0', fade: '#0a0' },
      { kind: 'poly', id: 'j', role: 'mark', points: [0, 0, 2, 1], fill: '#fa0', fade: '#0a0' },
    ],
  };
  it('draws every kind of item, in order', () => {
    expect(renderSceneSvg(scene, { title: 'A <title>' })).toMatchSnapshot();
  });
  it('defines one gradient per pair of colors', () => {
    expect(renderSceneSvg(scene).match(/<linearGradient/g)).toHaveLength(1);
  });
  it('generates disjoint IDs for different prefixes', () => {
    const generatedIds = (prefix: string): readonly string[] =>
      [...renderSceneSvg(scene, { prefix }).matchAll(/(?: id="|url\(#)([^")]+)/g)].map(
        ([, name]) => name!,
      );
    const [one, other] = [generatedIds('one-'), generatedIds('other-')];
    expect(one.length).toBeGreaterThan(3);
    expect(one.filter((name) => other.includes(name))).toEqual([]);
  });
  it('produces the same markup with shared definitions and fragments', () => {
    const parts: string[] = [];
    const addFragment = (markup: string): string => {
      parts.push(markup);
      return markup;
    };
    const owned = scene.ground.map((item, k) => ({ ...item, ...(k === 1 ? { of: 'A1' } : {}) }));
    const definitions = new SvgDefinitions('');
    const withSharing = renderSceneSvg(
      { ...scene, ground: owned },
      { shared: { definitions, addFragment } },
    );
    const standalone = renderSceneSvg(scene);
    expect(parts.length).toBeGreaterThan(2);
    expect(withSharing).toBe(standalone.replace(String(definitions), ''));
  });
  it('escapes text content', () => {
    expect(renderSceneSvg(scene)).toContain('a &lt; b &amp; &quot;c&quot;');
  });
});
