export interface SourceCitation {
  readonly label: string;
  /** Absent if the source is Redoscope itself. */
  readonly url?: string;
}

export interface GlossaryEntry {
  readonly term: string;
  readonly acronym?: string;
  /** Two sentences that can be understood without reading any other entry. */
  readonly definition: string;
  readonly source: SourceCitation;
  /** An in-app link to a run that demonstrates the term. */
  readonly demoLink: `#${string}`;
}

export const citeSigmod2017 = (section: string): SourceCitation => ({
  label: `SIGMOD 2017 §${section}`,
  url: 'https://doi.org/10.1145/3035918.3056101',
});

export const citeSigmod2018 = (section: string): SourceCitation => ({
  label: `SIGMOD 2018 §${section}`,
  url: 'https://doi.org/10.1145/3183713.3196937',
});

export const citeUserGuide = (title: string, page: string): SourceCitation => ({
  label: `Aurora User Guide: ${title}`,
  url: `https://docs.aws.amazon.com/AmazonRDS/latest/AuroraUserGuide/${page}.html`,
});
