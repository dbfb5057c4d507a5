/** The two Aurora papers, by the year they appeared at SIGMOD. */
export const PAPERS = {
  2017: {
    title: 'Design Considerations for High Throughput Cloud-Native Relational Databases',
    url: 'https://doi.org/10.1145/3035918.3056101',
    notSimulated:
      'Not simulated: the benchmarks in §6.1.2 (Table 2) and §6.1.5 (Table 5), and the customer workloads in §6.2 (Figures 8–11) and §7.2.',
  },
  2018: {
    title: 'On Avoiding Distributed Consensus for I/Os, Commits, and Membership Changes',
    url: 'https://doi.org/10.1145/3183713.3196937',
    notSimulated: 'All five figures are covered. This paper has no tables.',
  },
} as const;

export type PaperYear = keyof typeof PAPERS;

/** Returns the anchor of a section's first row in `papers.html`, such as "sigmod17-3-2". */
export const sectionAnchor = (paper: PaperYear, section: string): string =>
  `sigmod${paper % 100}-${section.replaceAll('.', '-')}`;
