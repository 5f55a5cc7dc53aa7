// Speaks to the node that served this page: calls of the API (docs/api.md), and the session.
import { capital } from './words.js';

/** Nobody is signed in, or no longer. */
export class SignedOut extends Error {}

/** Whoever is signed in may not do this. */
export class Forbidden extends Error {}

/** No answer came, or it does not say whether a change was made. */
export class Unknown extends Error {}

/** Somebody else has changed the same thing since it was shown. */
export class Stale extends Error {}

export const SILENT = 'This node does not answer. The page tries again by itself; the other nodes have this page too.';

/** A question whose connection hangs is given up after this, and asked again. A change may take longer, and is waited for. */
const QUESTION_MILLIS = 15_000;

async function ask(path, method, body, signal) {
  let response;
  let answer;
  try {
    response = await fetch(path, {
      method,
      signal,
      headers: body === undefined ? {} : { 'Content-Type': 'application/json' },
      body: body === undefined ? undefined : JSON.stringify(body),
    });
    answer = await response.json(); // Fails too when a proxy answers for the node with a page of its own.
  } catch {
    throw new Unknown(SILENT);
  }
  if (response.status === 401) throw new SignedOut(answer.detail);
  if (response.status === 403 && answer.detail) throw new Forbidden(answer.detail);
  // A refusal of the node has a detail. JSON without one is from a proxy, which does not know what the node has done.
  if (!response.ok) throw answer.detail ? new Error(answer.detail) : new Unknown(SILENT);
  return answer;
}

async function request(calls, signal) {
  const methodCalls = calls.map(([method, args], index) => [method, args ?? {}, String(index)]);
  const answer = await ask('api', 'POST', { using: ['urn:ietf:params:jmap:core'], methodCalls }, signal);
  return answer.methodResponses.map(([name, result]) => (name === 'error' ? failure(result) : result));
}

function failure({ type, description }) {
  if (type === 'serverPartialFail') return new Unknown(description);
  return type === 'stateMismatch' ? new Stale(`${capital(description)}.`) : new Error(description);
}

/** Asks several questions in one request; answers are in the order of the calls, one that was refused is an Error. */
export const callAll = (...calls) => request(calls, AbortSignal.timeout(QUESTION_MILLIS));

/** Makes one call; throws when it is refused. */
export async function call(method, args) {
  const [answer] = await request([[method, args]]);
  if (answer instanceof Error) throw answer;
  return answer;
}

/** The same for a change, which the page never repeats by itself. */
export const write = (method, args) => call(method, args).catch(failed => {
  throw failed.message === SILENT ? new Unknown('This node did not answer, so the change may have been made or not. Look before you repeat it.') : failed;
});

/** Who is signed in: name and role. */
export const session = () => ask('session', 'GET');
/** Signs in by name and password, or by a link of the command line. */
export const signIn = credentials => ask('session', 'POST', credentials);
export const signOut = () => ask('session', 'DELETE');
