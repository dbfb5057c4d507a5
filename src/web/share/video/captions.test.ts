import { describe, expect, it } from 'vitest';
import { CaptionTrack, formatWebVtt } from './captions.ts';

describe('captions', () => {
  it('skips captions that would be on screen too briefly to read', () => {
    const captions = new CaptionTrack();
    const shown = [
      captions.textAt(0, 'One.'),
      captions.textAt(0.5, 'Two.'),
      captions.textAt(1, 'Three.'),
      captions.textAt(1.3, 'Four.'),
      captions.textAt(2, 'Four.'),
    ];
    expect(shown).toEqual(['One.', 'One.', 'One.', 'Four.', 'Four.']);
    expect(captions.cues(2.5)).toEqual([
      { fromS: 0, toS: 1.3, text: 'One.' },
      { fromS: 1.3, toS: 2.5, text: 'Four.' },
    ]);
  });

  it('omits cues with empty text', () => {
    const captions = new CaptionTrack();
    captions.textAt(0, '');
    captions.textAt(2, 'Now.');
    expect(captions.cues(4)).toEqual([{ fromS: 2, toS: 4, text: 'Now.' }]);
  });

  it('escapes cue text and the note in WebVTT output', () => {
    const cues = [{ fromS: 0, toS: 61.5, text: 'A < B & C --> D' }];
    expect(formatWebVtt(cues, 'a --> b\n\n00:00')).toBe(
      'WEBVTT\n\nNOTE a b 00:00\n\n00:00:00.000 --> 00:01:01.500\nA &lt; B &amp; C --&gt; D\n',
    );
  });
});
