// Recognises text that may be a card number (PAN), so that it reaches no address, browser history or log.

const DIGITS_MIN = 13;
const DIGITS_MAX = 19;

/** Digits, also in groups with any punctuation between them. */
const NUMBERS = /\d(?:[^\p{L}\d]*\d)*/gu;

/** Card tokens, internal ids and UUIDs have long runs of digits by chance. */
const IDS = /^(tok:\d{6,8}:[0-9a-f]{32}:\d{4}|0x[0-9a-f]{32}|[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12})$/i;

/** More digits than the first eight, which a card number may show. */
const SENSITIVE_DIGITS = 9;
const ARN_DIGITS = 23;

/** Each number of a text as its groups of digits. */
function numbers(text) {
  const plain = text.normalize('NFKC').trim();
  return IDS.test(plain) ? [] : (plain.match(NUMBERS) ?? []).map((number) => number.split(/\D+/));
}

function passesLuhn(digits) {
  const sum = [...digits].reverse().reduce((total, digit, at) => total + (at % 2 ? [0, 2, 4, 6, 8, 1, 3, 5, 7, 9][digit] : Number(digit)), 0);
  return sum % 10 === 0;
}

const isArn = (digits) => digits.length === ARN_DIGITS && passesLuhn(digits);

/**
 * Whether a text may be a card number, a mistyped one, or one that is still being typed.
 *
 * @param {string} text
 */
export function isSensitive(text) {
  return numbers(text).map((groups) => groups.join('')).some((digits) => digits.length >= SENSITIVE_DIGITS && !isArn(digits));
}

/**
 * Whether a text contains 13 to 19 digits that pass Luhn, or four groups of four. One in ten other long numbers passes too.
 *
 * @param {string} text
 */
export function hasCardNumber(text) {
  const isCard = (groups) => {
    const digits = groups.join('');
    return (digits.length >= DIGITS_MIN && digits.length <= DIGITS_MAX && passesLuhn(digits))
      || (groups.length === 4 && groups.every((group) => group.length === 4));
  };
  const parts = (groups) => groups.flatMap((first, from) =>
    groups.slice(from, from + DIGITS_MAX).map((last, more) => groups.slice(from, from + more + 1)));
  return numbers(text).filter((groups) => !isArn(groups.join(''))).flatMap(parts).some(isCard);
}
