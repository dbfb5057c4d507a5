/** Who can open a URL: anyone, devices on the same private network, or only this computer. */
type Reach = 'public' | 'network' | 'computer';

const LOOPBACK_HOST = /^((.+\.)?localhost\.?|127\.[\d.]+|0\.0\.0\.0|\[::1?\])$/;
const PRIVATE_IPV4 = /^(10|192\.168|169\.254|172\.(1[6-9]|2\d|3[01]))\.[\d.]+$/;
const PRIVATE_IPV6 = /^\[(f[cd]\w\w|fe80):/;
const PRIVATE_NAME = /^[\w-]+$|\.(local|lan|internal|home\.arpa)$/;

/** Returns null for a file, a bare fragment or text that is not a URL. */
function webHostOf(url: string): string | null {
  try {
    return /^https?:/.test(url) ? new URL(url).hostname : null;
  } catch {
    return null;
  }
}

/** Judges a URL by its host name alone. */
export function reachOf(url: string): Reach {
  const hostname = webHostOf(url);
  if (hostname === null || LOOPBACK_HOST.test(hostname)) return 'computer';
  const isPrivate = [PRIVATE_IPV4, PRIVATE_IPV6, PRIVATE_NAME].some((each) => each.test(hostname));
  return isPrivate ? 'network' : 'public';
}
