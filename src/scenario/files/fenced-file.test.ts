import { expect, it } from 'vitest';
import { parseScenarioFile } from './file.ts';
import { parseTourFile, serializeTourFile } from './tour-file.ts';

const SCENARIO =
  '{\n"format": "redoscope-scenario",\n"version": 1, "preset": "quiet", "about": { "says": "```" }\n}';
const TOUR = { title: 'Week 9', moments: [{ link: '#q=quorum', caption: '' }] };

it.each([
  '```json\nFILE\n```\n',
  '\ufeff```jsonc title="run.json"\r\nFILE\r\n```\r\n',
  '~~~\nFILE\n~~~',
  '1. Save this:\n\n   ````json\n   FILE\n   ````',
  '```FILE```',
  '```json\nFILE',
  'Its format is "redoscope-scenario":\n```sh\nnpm start\n```\nThen:\n```json\nFILE\n```\nEnjoy!',
  '/*\n```\n{ "format": "redoscope-scenario" }\n```\n*/\nFILE',
])('opens a scenario or a tour in %j', (text) => {
  const parsed = parseScenarioFile(text.replace('FILE', SCENARIO));
  expect(parsed).toEqual({ ...parseScenarioFile(SCENARIO), ok: true });
  const tour = parseTourFile(text.replace('FILE', serializeTourFile(TOUR)));
  expect(tour).toEqual({ ok: true, value: TOUR });
});

it('counts the line of an error from the start of the Markdown', () => {
  const text = `Try this:\n\n~~~json\n${SCENARIO.replace('1,', '1')}\n~~~`;
  expect(parseScenarioFile(text)).toMatchObject({ problem: expect.stringContaining('line 6.') });
});
