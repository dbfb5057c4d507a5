import { describe, expect, it } from 'vitest';
import { OPERATIONS_SPELLINGS } from '../../text/operations-terms.ts';
import { CAPTION_TERMS } from '../../text/terms.ts';
import { CHAPTERS } from '../chapters/chapters.ts';
import { isScreenName } from '../names.ts';
import { GLOSSARY, glossaryAnchor, isTermKey } from './glossary.ts';

const STEPS = CHAPTERS.flatMap(({ id, steps }) => steps.map((step) => `#ch=${id}.${step.id}`));

describe.each(Object.entries(GLOSSARY))('the entry "%s"', (_, entry) => {
  it('has two sentences and spells out its own abbreviation', () => {
    expect(entry.definition.split(/(?<=\.”?) (?=[A-Z])/)).toHaveLength(2);
    if ('acronym' in entry && /^\w+$/.test(entry.acronym))
      expect(entry.definition).toContain(`(${entry.acronym})`);
  });

  it('spells out every abbreviation that it uses', () => {
    const used = entry.definition.match(/\b(?:LSN|SCL|PGCL|VCL|VDL|MTR|PG|AZ)\b/g) ?? [];
    const spelledOut = (name: string) =>
      entry.definition.includes(`(${name})`) ||
      (name === 'LSN' && /log sequence number|LSN \(/.test(entry.definition));
    expect(used.filter((name) => !spelledOut(name))).toEqual([]);
  });

  it('links to an existing question or step', () => {
    const isQuestion = isScreenName(entry.demoLink.replace('#q=', ''));
    expect(isQuestion || STEPS.includes(entry.demoLink)).toBe(true);
  });
});

it('defines every term that captions mark', () => {
  const terms = [...CAPTION_TERMS, ...Object.keys(OPERATIONS_SPELLINGS)];
  expect(terms.filter((term) => !isTermKey(term))).toEqual([]);
});

it('gives every term its own anchor', () => {
  const keys = Object.keys(GLOSSARY).filter(isTermKey);
  expect(new Set(keys.map(glossaryAnchor)).size).toBe(keys.length);
});
