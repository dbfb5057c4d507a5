/**
 * Links to the issue form "Wrong claim", if the build named the repository (`REPOSITORY_URL`). The
 * URL holds nothing of the run, which may contain the user's data. The form asks for a link to the
 * run, so it opens in a new tab.
 */
export function WrongClaimLink() {
  const repository = document.querySelector<HTMLMetaElement>('meta[name="repository"]')?.content;
  if (!repository) return null;
  return (
    <a
      href={`${repository}issues/new?template=wrong-claim.yml`}
      target="_blank"
      rel="noopener noreferrer"
      title="Opens an issue form in a new tab"
    >
      Report a wrong claim
    </a>
  );
}
