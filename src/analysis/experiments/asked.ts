/**
 * What is asked of the laboratory, in short: `rules?of=4/6,2/3&node=20`. It stands in links, in files and on the command
 * line beside a run. What is left out is as usual.
 */
export interface ExperimentQuery {
  readonly question: string;
  readonly settings: ReadonlyMap<string, string>;
}

export function parseExperimentQuery(text: string): ExperimentQuery {
  const [question = '', settings = ''] = text.split('?', 2);
  const pairs = settings.split('&').flatMap((pair): [string, string][] => {
    const at = pair.indexOf('=');
    return at < 1 ? [] : [[pair.slice(0, at), pair.slice(at + 1)]];
  });
  return { question, settings: new Map(pairs) };
}

export function formatExperimentQuery({ question, settings }: ExperimentQuery): string {
  const pairs = [...settings].map(([name, value]) => `${name}=${value}`);
  return pairs.length === 0 ? question : `${question}?${pairs.join('&')}`;
}
