import { describe, expect, it } from 'vitest';
import { parseScenarioFile, serializeScenarioFile } from '../../scenario/files/file.ts';
import { decodeLink, encodeLink } from '../../scenario/links/link.ts';
import { DEFAULT_RUN } from '../../scenario/presets.ts';
import { formatExperimentQuery, parseExperimentQuery } from './experiment-query.ts';

describe('an experiment query', () => {
  it.each(['', 'rules', 'rules?of=4/6,2/3&node=20', 'broken?rule=three-writes'])(
    'round-trips through parsing and formatting: "%s"',
    (text) => expect(formatExperimentQuery(parseExperimentQuery(text))).toBe(text),
  );
  it('ignores malformed settings', () => {
    expect(formatExperimentQuery(parseExperimentQuery('rules?of&=3&&node=20'))).toBe(
      'rules?node=20',
    );
  });
  it('fits in a link and a scenario file when every setting has its longest value', () => {
    const lab =
      'rules?of=4/6,3/4,full-tail,mysql&runs=100000&fails=by-hand&node=1000000000&disk=kept&zone=1000000000&load=1000&ms=10000&after=10000';
    const link = encodeLink({ run: DEFAULT_RUN, at: null, play: false, title: '', ui: { lab } });
    expect(decodeLink(link)).toMatchObject({ ok: true, value: { link: { ui: { lab } } } });
    expect(parseScenarioFile(serializeScenarioFile(DEFAULT_RUN, lab))).toMatchObject({
      ok: true,
      value: { lab },
    });
  });
});
