import { describe, expect, it } from 'vitest';
import { endOfInstant as allOf } from '../../sim/engine/time.ts';
import { parseEmbedParams } from './embed-params.ts';

const RUN = 'v1.j.eyJzYyI6InF1aWV0In0';
const DEFAULT_PARAMS = {
  run: `#${RUN}`,
  show: 'controls',
  theme: null,
  plays: false,
  from: null,
  until: null,
  runOptions: [],
  problems: [],
};

describe('parseEmbedParams', () => {
  it('uses defaults when no options are given', () => {
    expect(parseEmbedParams(`#${RUN}&embed=1`)).toEqual(DEFAULT_PARAMS);
    expect(parseEmbedParams('#embed=1')).toEqual({ ...DEFAULT_PARAMS, run: '' });
  });

  it('parses the display mode, theme, time range and autoplay, even from an escaped URL', () => {
    const fragment = `#${RUN}&t=2.5ms&play=1&embed=1&simple=1&show=picture&theme=dark&until=4ms`;
    const expected = {
      ...DEFAULT_PARAMS,
      show: 'picture',
      theme: 'dark',
      plays: true,
      from: allOf(2_500),
      until: allOf(4_000),
      runOptions: ['show', 'until', 'autoplay'],
    };
    expect(parseEmbedParams(fragment)).toEqual(expected);
    expect(parseEmbedParams(fragment.replaceAll('&', '&amp;amp;'))).toEqual(expected);
    expect(parseEmbedParams(fragment.replaceAll('&', '%26').replaceAll('=', '%3D'))).toEqual(
      expected,
    );
    expect(parseEmbedParams(fragment.replaceAll('&', '&#038;'))).toEqual(expected);
  });

  it('uses the last of duplicate parameters, so that embed options override the link', () => {
    const parsed = parseEmbedParams(`#${RUN}&t=1ms&play=1&embed=1&t=2ms&autoplay=0`);
    expect(parsed).toEqual({ ...DEFAULT_PARAMS, from: allOf(2_000) });
    expect(parseEmbedParams(`#${RUN}&embed=1&autoplay=true`)).toEqual({
      ...DEFAULT_PARAMS,
      plays: true,
      runOptions: ['autoplay'],
    });
  });

  it('rejects an end time before the start of the default run', () => {
    const { until, problems } = parseEmbedParams('#embed=1&until=2ms');
    expect([until, problems.length]).toEqual([null, 1]);
    expect(parseEmbedParams('#embed=1&until=3ms').until).toEqual(allOf(3_000));
  });

  it.each([
    [
      'show=everything',
      'show: "everything" is not a valid value. Use controls, steps, sentence, or picture.',
    ],
    ['theme=', 'theme: "" is not a valid value. Use system, light, or dark.'],
    ['tehme=dark', 'Unknown embed parameter "tehme". Use show, theme, t, until, or autoplay.'],
    ['toString=1', 'Unknown embed parameter "toString". Use show, theme, t, until, or autoplay.'],
    ['t=soon', 't: "soon" is not a valid time. Use a form like 12.850ms, 1.5s, or 400us.'],
    ['t=5ms&until=5ms', 'until: the end time must be after the start time.'],
  ])('reports a problem for %s', (parameter, problem) => {
    const { problems, until, show } = parseEmbedParams(`#${RUN}&embed=1&${parameter}`);
    expect({ problems, until, show }).toEqual({
      problems: [problem],
      until: null,
      show: 'controls',
    });
  });
});
