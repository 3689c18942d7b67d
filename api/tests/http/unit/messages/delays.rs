//! Tests how long a mail server's limits make the buyers of a sale wait.

use api::internals::messages::mail_server::delays::longest_wait_s;

#[test]
fn the_tightest_limit_decides() {
    let (default, unlimited) = ((10, 1), (0, 60));
    assert_eq!(longest_wait_s(10_000, 600, &[default, unlimited]), 0);
    assert_eq!(longest_wait_s(10_001, 1_200, &[default, unlimited]), 500, "sold in 500 s, sent in 1,000");
    assert_eq!(longest_wait_s(301, 600, &[default, (30, 60)]), 570, "sold in 30 s, sent in ten minutes");
    assert_eq!(longest_wait_s(500, 600, &[default, (500, 86_400)]), 0);
    assert_eq!(longest_wait_s(501, 600, &[default, (500, 86_400)]), 86_400 - 50);
    assert_eq!(longest_wait_s(0, 600, &[default]), 0);
}
