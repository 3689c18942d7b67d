//! How a statically linked program looks up hosts: in `/etc/hosts`, then in the DNS. Left to itself, its glibc would follow
//! `/etc/nsswitch.conf` and load modules that belong to the machine's glibc, which may be another version and crash.
#![expect(unsafe_code, reason = "no crate wraps this function of glibc")]

/// Call this first, while there is only one thread. A program that is linked dynamically keeps the machine's settings.
pub(crate) fn set_up() {
    #[cfg(target_env = "gnu")]
    if cfg!(target_feature = "crt-static") {
        unsafe extern "C" {
            fn __nss_configure_lookup(database: *const libc::c_char, services: *const libc::c_char) -> libc::c_int;
        }
        // SAFETY: declared as in <nss.h>; both strings end with a zero and live for ever. It fails only for an unknown database
        // or without memory. Both services are part of glibc itself since 2.34.
        unsafe { __nss_configure_lookup(c"hosts".as_ptr(), c"files dns".as_ptr()) };
    }
}
