import { describe, expect, it } from 'vitest';
import type { DisplayItem, Scene } from '../../graphics/scene/drawing/display-list.ts';
import { ThemeVariables } from './theme-variables.ts';

describe('ThemeVariables.mergeThemes', () => {
  const scene = (actors: readonly DisplayItem[]): Scene => ({
    width: 10,
    height: 10,
    background: '#fff',
    ground: [],
    actors,
    front: [],
  });
  const dot = (id: string, fill: string): DisplayItem => ({
    kind: 'circle',
    id,
    role: 'mark',
    x: 1,
    y: 1,
    r: 1,
    fill,
  });

  it('declares each color pair once, and makes an item transparent in the theme that lacks it', () => {
    const variables = new ThemeVariables();
    const { background, actors } = variables.mergeThemes(
      scene([dot('a', '#111'), dot('b', '#111'), dot('light', '#222')]),
      scene([dot('a', '#eee'), dot('dark', '#333'), dot('b', '#eee')]),
    );
    expect(background).toBe('var(--0)');
    expect(actors.map(({ id }) => id)).toEqual(['a', 'dark', 'b', 'light']);
    expect(variables.css).toBe(
      '--0:#fff;--1:light-dark(#111,#eee);--2:light-dark(transparent,#333);--3:light-dark(#222,transparent)',
    );
  });

  it('keeps both versions of an item that differs between themes in more than color', () => {
    const circle = (fill: string, alpha: number): DisplayItem => ({
      kind: 'circle',
      id: 'a',
      role: 'mark',
      x: 1,
      y: 1,
      r: 1,
      fill,
      alpha,
    });
    const variables = new ThemeVariables();
    const { actors } = variables.mergeThemes(
      scene([circle('#111', 0.4)]),
      scene([circle('#eee', 0.75)]),
    );
    expect(actors).toMatchObject([
      { id: 'a', alpha: 0.4, fill: 'var(--1)' },
      { id: 'a dark', alpha: 0.75, fill: 'var(--2)' },
    ]);
    expect(variables.css).toContain(
      '--1:light-dark(#111,transparent);--2:light-dark(transparent,#eee)',
    );
  });

  it('makes a tiled pattern transparent in the theme that lacks it', () => {
    const weave: DisplayItem = {
      kind: 'weave',
      id: 'a',
      role: 'mark',
      x: 0,
      y: 0,
      w: 9,
      h: 9,
      at: { x: 0, y: 0 },
      tileW: 3,
      tileH: 3,
      parts: [{ d: 'M0 0h1v1z', fill: '#111' }],
    };
    const variables = new ThemeVariables();
    variables.mergeThemes(scene([weave]), scene([]));
    expect(variables.css).toContain('light-dark(#111,transparent)');
  });

  it('throws if the themes have the same items in a different order', () => {
    const [a, b] = [dot('a', '#111'), dot('b', '#111')];
    expect(() => new ThemeVariables().mergeThemes(scene([a, b]), scene([b, a]))).toThrow('order');
  });
});
