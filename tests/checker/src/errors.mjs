// Assertions that say why a record is invalid.
import { isDeepStrictEqual } from 'node:util';

/** @param {unknown} condition @param {string} reason @returns {asserts condition} */
export function ensure(condition, reason) {
  if (!condition) throw new Error(reason);
}

/** @param {string} name @param {unknown} actual @param {unknown} expected */
export function ensureEqual(name, actual, expected) {
  ensure(isDeepStrictEqual(actual, expected), `${name} is ${JSON.stringify(actual)}, but must be ${JSON.stringify(expected)}`);
}

/** Both limits are inclusive. @param {string} name @param {number} value @param {number} min @param {number} max */
export function ensureBetween(name, value, min, max) {
  ensure(value >= min && value <= max, `${name} is ${value}, but must be from ${min} to ${max}`);
}

/** @param {string} name @param {number[]} values */
export function ensureIncreasing(name, values) {
  for (let i = 1; i < values.length; i++) {
    ensure(values[i - 1] < values[i], `${name} must be in strictly increasing order, but ${values[i]} follows ${values[i - 1]}`);
  }
}

/**
 * Runs `check`, and prefixes any error with `context`.
 * @template T
 * @param {string} context @param {() => T} check
 */
export function withContext(context, check) {
  try {
    return check();
  } catch (cause) {
    throw new Error(`${context}: ${cause instanceof Error ? cause.message : cause}`, { cause });
  }
}
