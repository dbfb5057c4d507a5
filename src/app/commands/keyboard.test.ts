import { describe, expect, it } from 'vitest';
import { createPausedTestApp } from '../app.testkit.ts';
import {
  type FocusContext,
  findCommandForKey,
  type KeyPress,
  type ShortcutOptions,
} from './keyboard.ts';

const { app } = await createPausedTestApp();
const DEFAULT_OPTIONS: ShortcutOptions = { singleKeys: true, isApple: false };

const press = (key: string, overrides: Partial<KeyPress> = {}): KeyPress => ({
  key,
  code: /^[a-z]$/i.test(key) ? `Key${key.toUpperCase()}` : '',
  ctrlKey: false,
  metaKey: false,
  altKey: false,
  shiftKey: false,
  repeat: false,
  altGraph: false,
  ...overrides,
});

const commandIdFor = (
  key: KeyPress,
  focus: FocusContext = 'stage',
  options = DEFAULT_OPTIONS,
): string | null => findCommandForKey(key, focus, app.commands, options)?.id ?? null;

const shift = { shiftKey: true };
const ctrl = { ctrlKey: true };

describe('the keyboard', () => {
  it.each([
    ['k', {}, 'play'],
    [' ', {}, 'play'],
    ['.', {}, 'step'],
    [',', {}, 'step-back'],
    [']', {}, 'next-beat'],
    ['[', {}, 'previous-beat'],
    ['}', shift, 'next-commit'],
    ['{', shift, 'previous-commit'],
    ['l', {}, 'live'],
    ['>', shift, 'faster'],
    ['<', shift, 'slower'],
    ['<', {}, 'slower'],
    ['\\', {}, 'default-speed'],
    ['w', {}, 'write'],
    ['r', {}, 'read'],
    ['b', {}, 'burst'],
    ['u', {}, 'workload'],
    ['x', {}, 'crash'],
    ['X', shift, 'crash-zone'],
    ['z', {}, 'slow'],
    ['d', {}, 'drop'],
    ['i', {}, 'isolate'],
    ['I', shift, 'isolate-zone'],
    ['m', {}, 'menu'],
    ['z', ctrl, 'undo'],
    ['Z', { ...ctrl, ...shift }, 'redo'],
    ['1', { code: 'Digit1' }, 'view-cluster'],
    ['!', { code: 'Digit1', ...shift }, 'focus-group-0'],
    ['(', { code: 'Digit9', ...shift }, 'focus-group-8'],
    ['Escape', {}, 'escape'],
    ['F6', {}, 'next-region'],
    ['F6', shift, 'previous-region'],
    ['n', {}, 'say-status'],
    ['/', {}, 'filter'],
    ['s', {}, 'share'],
    ['c', {}, 'copy-link'],
    ['?', shift, 'help'],
    ['t', {}, 'panel'],
  ] as const)('maps %s %o to %s', (key, overrides, id) => {
    expect(commandIdFor(press(key, overrides))).toBe(id);
  });

  it.each([
    ['ArrowRight', {}, 'step'],
    ['ArrowLeft', {}, 'step-back'],
    ['ArrowRight', shift, 'next-beat'],
    ['ArrowLeft', shift, 'previous-beat'],
    ['Home', {}, 'start'],
    ['End', {}, 'live'],
  ] as const)('handles %s %o only on the timeline', (key, overrides, id) => {
    expect(commandIdFor(press(key, overrides), 'timeline')).toBe(id);
    expect(commandIdFor(press(key, overrides))).toBeNull();
  });

  it.each([
    ['PageUp', 'next-commit', 'chapter-back'],
    ['PageDown', 'previous-commit', 'chapter-next'],
  ] as const)(
    '%s steps by commit on the timeline and steps through a chapter elsewhere',
    (key, timelineCommand, stageCommand) => {
      expect(commandIdFor(press(key), 'timeline')).toBe(timelineCommand);
      expect(commandIdFor(press(key), 'stage')).toBe(stageCommand);
      expect(commandIdFor(press(key), 'widget')).toBeNull();
    },
  );

  it('never binds one key to two commands', async () => {
    const keys = app.commands.flatMap((command) => [...command.keys, ...(command.stageKeys ?? [])]);
    expect(new Set(keys).size).toBe(keys.length);
  });

  it('leaves Space to a focused widget but still handles K', async () => {
    expect(commandIdFor(press(' '), 'widget')).toBeNull();
    expect(commandIdFor(press('k'), 'widget')).toBe('play');
  });

  it('ignores shortcuts in text fields, menus, and dialogs', async () => {
    for (const { keys } of app.commands) {
      for (const key of keys.filter((each) => !each.includes('+') && each !== 'F6')) {
        expect(commandIdFor(press(key.toLowerCase()), 'text')).toBeNull();
        expect(commandIdFor(press(key.toLowerCase()), 'menu or dialog')).toBeNull();
      }
    }
    expect(commandIdFor(press('z', ctrl), 'text')).toBeNull();
    expect(commandIdFor(press('F6'), 'text')).toBe('next-region');
    expect(commandIdFor(press('k', ctrl), 'text')).toBe('palette');
  });

  it('handles only Ctrl chords, F6, and Escape when single-key shortcuts are off', async () => {
    const off = { ...DEFAULT_OPTIONS, singleKeys: false };
    expect(commandIdFor(press('x'), 'stage', off)).toBeNull();
    expect(commandIdFor(press(' '), 'stage', off)).toBeNull();
    expect(commandIdFor(press('X', shift), 'stage', off)).toBeNull();
    expect(commandIdFor(press('?', shift), 'stage', off)).toBeNull();
    expect(commandIdFor(press('z', ctrl), 'stage', off)).toBe('undo');
    expect(commandIdFor(press('Escape'), 'stage', off)).toBe('escape');
    expect(commandIdFor(press('F6'), 'stage', off)).toBe('next-region');
  });

  it('matches letters by physical key on non-Latin layouts, and symbols by character', async () => {
    expect(commandIdFor(press('ч', { code: 'KeyX' }))).toBe('crash');
    // On AZERTY, the physical Q key types A, which has no binding.
    expect(commandIdFor(press('a', { code: 'KeyQ' }))).toBeNull();
    // On a German layout, brackets and braces need AltGr, which is reported as Control plus Alt.
    const altGraph = { altGraph: true, ctrlKey: true, altKey: true };
    expect(commandIdFor(press(']', { code: 'Digit9', ...altGraph }))).toBe('next-beat');
    expect(commandIdFor(press('}', { code: 'Digit0', ...altGraph }))).toBe('next-commit');
    expect(commandIdFor(press('@', { code: 'KeyQ', ...altGraph }))).toBeNull();
  });

  it('uses Command on Apple systems, where Control only undoes and redoes', async () => {
    const apple = { ...DEFAULT_OPTIONS, isApple: true };
    expect(commandIdFor(press('z', { metaKey: true }), 'stage', apple)).toBe('undo');
    expect(commandIdFor(press('z', ctrl), 'stage', apple)).toBe('undo');
    expect(commandIdFor(press('k', ctrl), 'stage', apple)).toBeNull();
  });

  it('ignores browser shortcuts and function keys', async () => {
    for (const key of ['w', 't', 'n', 'l', 'r']) expect(commandIdFor(press(key, ctrl))).toBeNull();
    for (const key of ['F1', 'F5', 'Tab'])
      expect(commandIdFor(press(key, { code: key }))).toBeNull();
    expect(commandIdFor(press('ArrowLeft', { altKey: true }), 'timeline')).toBeNull();
  });

  it('opens Search from a dialog that holds no input', () => {
    expect(commandIdFor(press('k', ctrl), 'read-only dialog')).toBe('palette');
    expect(commandIdFor(press('x'), 'read-only dialog')).toBeNull();
    expect(commandIdFor(press('k', ctrl), 'menu or dialog')).toBeNull();
  });

  it('repeats a step while its key is held, but never a command that changes the run', async () => {
    expect(commandIdFor(press('.', { repeat: true }))).toBe('step');
    expect(commandIdFor(press('x', { repeat: true }))).toBeNull();
    expect(commandIdFor(press('w', { repeat: true }))).toBeNull();
  });
});

describe('keyboard layouts', () => {
  // Each row has the layout, the modifiers and physical key, the typed character, and the command.
  it.each([
    ['US', 'Shift+Digit6', '^', 'focus-group-5'],
    ['US', 'Shift+Digit1', '!', 'focus-group-0'],
    ['US', 'Shift+Digit0', ')', null],
    ['US', 'Shift+Equal', '+', 'zoom-in'],
    ['US', 'Numpad6', '6', 'view-lab'],
    ['US', 'NumpadSubtract', '-', 'zoom-out'],
    ['US', 'Ctrl+Minus', '-', null],
    ['US', 'Ctrl+Equal', '=', null],
    ['US', 'Ctrl+Digit0', '0', null],
    ['US', 'Ctrl+Digit2', '2', null],
    ['US', 'Alt+Digit2', '2', null],
    ['US', 'Alt+KeyD', 'd', null],
    ['US', 'Alt+Minus', '-', null],
    ['US', 'Ctrl+Alt+Minus', '-', null],
    ['US', 'Meta+Period', '.', null],
    ['US with Caps Lock', 'KeyX', 'X', 'crash'],
    ['US with Caps Lock', 'Shift+KeyX', 'x', 'crash-zone'],
    ['US with Caps Lock', 'Ctrl+KeyZ', 'Z', 'undo'],
    ['US International', 'Shift+Digit6', 'Dead', 'focus-group-5'],
    ['US Mac', 'Meta+KeyK', 'k', 'palette'],
    ['US Mac', 'Meta+Minus', '-', null],
    ['US Mac', 'Meta+BracketLeft', '[', null],
    ['US Mac', 'Alt+KeyZ', 'Ω', null],
    ['US Mac', 'Alt+Digit2', '™', null],
    ['US Mac', 'Alt+KeyE', 'Dead', null],
    ['US Mac', 'Ctrl+Alt+Period', '.', null],
    ['US Mac in Firefox', 'Alt+AltGr+KeyZ', 'Ω', null],
    ['US Mac in Firefox', 'Alt+AltGr+ArrowLeft', 'ArrowLeft', null],
    ['French', 'Digit6', '-', 'zoom-out'],
    ['French', 'Shift+Digit6', '6', 'view-lab'],
    ['French', 'Digit1', '&', 'view-cluster'],
    ['French', 'Digit2', 'é', 'view-log'],
    ['French', 'Digit5', '(', 'view-compare'],
    ['French', 'Digit0', 'à', 'zoom-fit'],
    ['French', 'Shift+Digit0', '0', 'zoom-fit'],
    ['French', 'Shift+Digit2', '2', 'focus-group-1'],
    ['French', 'KeyW', 'z', 'slow'],
    ['French', 'KeyM', ',', 'step-back'],
    ['French', 'Shift+KeyM', '?', 'help'],
    ['French', 'Semicolon', 'm', 'menu'],
    ['French', 'BracketLeft', 'Dead', null],
    ['French', 'Ctrl+KeyW', 'z', 'undo'],
    ['French', 'Ctrl+KeyZ', 'w', null],
    ['French', 'Ctrl+Digit6', '-', null],
    ['French', 'Ctrl+Alt+AltGr+Digit5', '[', 'previous-beat'],
    ['French', 'Ctrl+Alt+AltGr+Digit3', '#', null],
    ['French', 'Ctrl+Alt+AltGr+Digit2', 'Dead', null],
    ['French with Caps Lock', 'Digit6', '6', 'view-lab'],
    ['French Mac', 'Alt+Digit5', '{', 'previous-commit'],
    ['French Mac', 'Alt+Shift+Digit5', '[', 'previous-beat'],
    ['German', 'KeyY', 'z', 'slow'],
    ['German', 'KeyZ', 'y', null],
    ['German', 'Slash', '-', 'zoom-out'],
    ['German', 'Shift+Digit7', '/', 'filter'],
    ['German', 'Shift+Digit0', '=', 'zoom-in'],
    ['German', 'Shift+Digit2', '"', 'focus-group-1'],
    ['German', 'Minus', 'ß', null],
    ['German', 'BracketLeft', 'ü', null],
    ['German', 'Equal', 'Dead', null],
    ['German', 'AltGr+Digit8', '[', 'previous-beat'],
    ['German', 'Ctrl+Alt+Digit9', ']', 'next-beat'],
    ['German', 'Ctrl+Alt+AltGr+Digit2', '²', null],
    ['German', 'Ctrl+Alt+AltGr+KeyM', 'µ', null],
    ['German', 'Ctrl+AltGr+Digit9', ']', null],
    ['German Mac', 'Alt+Digit6', ']', 'next-beat'],
    ['German Mac', 'Alt+Digit5', '[', 'previous-beat'],
    ['German Mac', 'Alt+Shift+Digit7', '\\', 'default-speed'],
    ['German Mac', 'Meta+Alt+Digit5', '[', null],
    ['German Mac in Firefox', 'Alt+AltGr+Digit6', ']', 'next-beat'],
    ['Czech', 'Digit1', '+', 'zoom-in'],
    ['Czech', 'Shift+Digit1', '1', 'view-cluster'],
    ['Czech', 'Digit2', 'ě', 'view-log'],
    ['Czech', 'AltGr+KeyF', '[', 'previous-beat'],
    ['Polish', 'Ctrl+Alt+AltGr+KeyZ', 'ż', null],
    ['Polish', 'AltGr+KeyX', 'ź', null],
    ['Turkish', 'KeyI', 'ı', 'isolate'],
    ['Turkish', 'Quote', 'i', 'isolate'],
    ['Dvorak', 'KeyB', 'x', 'crash'],
    ['Dvorak', 'KeyX', 'q', null],
    ['Dvorak', 'KeyE', '.', 'step'],
    ['Dvorak', 'Minus', '[', 'previous-beat'],
    ['Dvorak', 'Ctrl+KeyV', 'k', 'palette'],
    ['Dvorak', 'Ctrl+KeyK', 't', null],
    ['Russian', 'Shift+KeyX', 'Ч', 'crash-zone'],
    ['Russian', 'Ctrl+KeyK', 'л', 'palette'],
    ['Russian', 'BracketRight', 'ъ', 'next-beat'],
    ['Russian', 'Shift+Period', 'Ю', 'faster'],
    ['Russian', 'Slash', '.', 'step'],
    ['Russian', 'Shift+Digit7', '?', 'help'],
    ['Russian', 'Ctrl+KeyC', 'с', null],
    ['Greek', 'KeyW', 'ς', 'write'],
    ['Greek', 'Semicolon', 'Dead', null],
    ['Arabic', 'KeyB', 'لا', 'burst'],
    ['Hindi', 'KeyD', '्', 'drop'],
    ['Japanese', 'BracketRight', '[', 'previous-beat'],
  ])('%s: %s types %s and runs %s', (layout, chord, key, id) => {
    const held = chord.split('+');
    const keyPress = press(key, {
      code: held.at(-1) ?? '',
      ctrlKey: held.includes('Ctrl'),
      metaKey: held.includes('Meta'),
      altKey: held.includes('Alt'),
      shiftKey: held.includes('Shift'),
      altGraph: held.includes('AltGr'),
    });
    const options = { singleKeys: true, isApple: layout.includes('Mac') };
    expect(commandIdFor(keyPress, 'timeline', options)).toBe(id);
  });
});
