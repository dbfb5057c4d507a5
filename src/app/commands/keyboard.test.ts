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
  isComposing: false,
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
    ['PageUp', 'next-commit', 'story-back'],
    ['PageDown', 'previous-commit', 'story-next'],
  ] as const)(
    '%s steps by commit on the timeline and navigates the story elsewhere',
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

  it('uses Command instead of Control on Apple systems', async () => {
    const apple = { ...DEFAULT_OPTIONS, isApple: true };
    expect(commandIdFor(press('z', { metaKey: true }), 'stage', apple)).toBe('undo');
    expect(commandIdFor(press('z', ctrl), 'stage', apple)).toBeNull();
  });

  it('ignores browser shortcuts, function keys, and input method composition', async () => {
    for (const key of ['w', 't', 'n', 'l', 'r']) expect(commandIdFor(press(key, ctrl))).toBeNull();
    for (const key of ['F1', 'F5', 'Tab'])
      expect(commandIdFor(press(key, { code: key }))).toBeNull();
    expect(commandIdFor(press('ArrowLeft', { altKey: true }), 'timeline')).toBeNull();
    expect(commandIdFor(press('k', { isComposing: true }))).toBeNull();
  });

  it('repeats a step while its key is held, but never a command that changes the run', async () => {
    expect(commandIdFor(press('.', { repeat: true }))).toBe('step');
    expect(commandIdFor(press('x', { repeat: true }))).toBeNull();
    expect(commandIdFor(press('w', { repeat: true }))).toBeNull();
  });
});
