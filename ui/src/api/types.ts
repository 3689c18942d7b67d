//! The interface as its OpenAPI document describes it. Made by `npm run types`: not to be changed by hand.

export interface paths {
    "/": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Open the home page */
        get: operations["get_home"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/.well-known/jwks.json": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get the public keys for tokens
         * @description As in RFC 7517. A key is published 15 minutes before it is first used, and until all tokens it signed have expired. Can be cached for five minutes.
         */
        get: operations["get_well-known_jwks_json"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/.well-known/openid-configuration": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the OpenID Connect configuration */
        get: operations["get_well-known_openid-configuration"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/account": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get your account */
        get: operations["get_account"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        /**
         * Change your name
         * @description To change your e-mail address, request a link with `POST /api/v1/account/links`.
         */
        patch: operations["patch_account"];
        trace?: never;
    };
    "/api/v1/account/confirmation": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Confirm your password
         * @description For a request that was refused with the reason `password-required`: changing the bank account, the Stripe keys or mode, or retention, and exporting customers or the organization. API keys and apps need no confirmation.
         */
        post: operations["post_account_confirmation"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/account/customer-records": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get what organizations keep about you */
        get: operations["get_account_customer-records"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/account/customer-records/{organization}/consents": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Allow or refuse an organization's marketing */
        post: operations["post_account_customer-records_organization_consents"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/account/data": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Download your personal data
         * @description Everything except passwords and tokens.
         */
        get: operations["get_account_data"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/account/delete": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Delete your account
         * @description Deletes all personal data. Organizations keep your orders for their accounts, without name, addresses and answers. Your tickets stay valid and open through their links.
         */
        post: operations["post_account_delete"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/account/grants": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List the programs with access to your account */
        get: operations["get_account_grants"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/account/grants/{grant}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /** Revoke a program's access to your account */
        delete: operations["delete_account_grants_grant"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/account/links": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Request a link to an account by e-mail
         * @description To create an account or reset a password: the link is valid for half an hour. To change your own e-mail address, send the new address with your password while signed in. The response does not reveal whether there is an account. An address can have three unused links of each kind.
         */
        post: operations["post_account_links"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/account/links/follow": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Use a link from an e-mail
         * @description Each link works once. It creates an account, sets a new password (which ends all sessions and removes all passkeys), changes the e-mail address, or accepts an invitation. To change the address, you must be signed in to the account (otherwise 401 `token-missing`). If you send the account's password and it has no second factor, you are also signed in.
         */
        post: operations["post_account_links_follow"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/account/orders": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List your orders
         * @description Orders with this account or its e-mail address, of all organizations, newest first. You can manage them as if you had their tokens.
         */
        get: operations["get_account_orders"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/account/passkeys": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Add a passkey
         * @description Signs you in without a password or second factor. You are notified by e-mail.
         */
        post: operations["post_account_passkeys"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/account/passkeys/challenge": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Start adding a passkey
         * @description Returns `PublicKeyCredentialCreationOptionsJSON` for WebAuthn, valid for five minutes.
         */
        post: operations["post_account_passkeys_challenge"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/account/passkeys/{passkey}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /** Remove a passkey */
        delete: operations["delete_account_passkeys_passkey"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/account/password": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Change your password
         * @description Ends all your other sessions.
         */
        put: operations["put_account_password"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/account/second-factor": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Turn on the second factor
         * @description A code is then required at every sign-in. Ends all your other sessions. The recovery codes are only shown once.
         */
        put: operations["put_account_second-factor"];
        /**
         * Start setting up a second factor
         * @description Returns a secret for an authenticator app. Codes are not required until you confirm one with `PUT`.
         */
        post: operations["post_account_second-factor"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/account/second-factor/remove": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Turn off the second factor */
        post: operations["post_account_second-factor_remove"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/accounting-settings": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the accounting settings */
        get: operations["get_accounting-settings"];
        /**
         * Change the accounting settings
         * @description Closed months keep their time zone, and existing gift vouchers keep their tax.
         */
        put: operations["put_accounting-settings"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/archive-gaps": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List what is lost from the archive
         * @description Lists, reports and exports lack these records, because an operator has given up their file. While orders are lacking, those responses have the header `Usher-Archive-Gap`.
         */
        get: operations["get_archive-gaps"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/audit": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List your organization's audit log
         * @description What staff, API keys and other programs did, newest first. It does not include what buyers do; scans are listed with their ticket.
         */
        get: operations["get_audit"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/audit.csv": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Export your organization's audit log as CSV
         * @description Takes the same filters as the list. Newest first, in UTF-8.
         */
        get: operations["get_audit_csv"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/awaited-transfers": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List orders that await a transfer */
        get: operations["get_awaited-transfers"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/bank-account": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the bank account */
        get: operations["get_bank-account"];
        /**
         * Change the bank account
         * @description Among members, only owners can change `holder`, `iban` and `bic`. All owners get an e-mail when one of them changes.
         */
        put: operations["put_bank-account"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/bank-credits": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List bank credits, newest first */
        get: operations["get_bank-credits"];
        put?: never;
        /**
         * Record a transfer by hand
         * @description It is recognised in a later statement, and does not count again. If the order already has a transfer that this one may repeat, the credit is `uncertain` until its question is answered.
         */
        post: operations["post_bank-credits"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/bank-credits/{credit}/answer": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Say whether a bank credit repeats an earlier one */
        post: operations["post_bank-credits_credit_answer"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/bank-credits/{credit}/corrections": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Reverse a bank credit, or undo a decision about it
         * @description Posts reversing entries. Tickets that the money paid for stay valid, and their order becomes `unpaid`.
         */
        post: operations["post_bank-credits_credit_corrections"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/bank-credits/{credit}/decision": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Assign, ignore or return a bank credit */
        post: operations["post_bank-credits_credit_decision"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/bank-statement-columns": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Save what the columns of a bank's CSV files mean
         * @description Every later file with the same header is read this way.
         */
        put: operations["put_bank-statement-columns"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/bank-statement-previews": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Preview a bank statement
         * @description Says what importing the file would do, and changes nothing.
         */
        post: operations["post_bank-statement-previews"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/bank-statements": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Import a bank statement
         * @description CAMT, MT940 or CSV, or a ZIP archive of such files, up to 10 MB. Credits pay the orders whose references or invoice numbers they have. Those that were imported before change nothing.
         */
        post: operations["post_bank-statements"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/blocks": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Block or release seats of several showtimes
         * @description Places that are held or sold at a showtime are skipped there, and listed. Up to 200,000 seats over all showtimes.
         */
        post: operations["post_blocks"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/categories": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List event categories
         * @description All categories of the events you can list, in alphabetical order. Without `limit`, all are returned.
         */
        get: operations["get_categories"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/changes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Read the change feed
         * @description Everything that happens to the organization's orders, tickets, refunds, scans, events, showtimes and waitlists, in order and without gaps. You can go on at any node. Changes are kept for 31 days; if those you ask for are gone, the answer is 410 `changes-gone`, and you start over from `/changes/snapshot`.
         */
        get: operations["get_changes"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/changes/snapshot": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Read everything, to start the feed from
         * @description Read all pages, then follow `/changes` from `after`. Whatever changed in the meantime is in the feed.
         */
        get: operations["get_changes_snapshot"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/clients": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List clients */
        get: operations["get_clients"];
        put?: never;
        /**
         * Register a client
         * @description A client is another program that acts for users or for itself.
         */
        post: operations["post_clients"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/clients/{client}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a client */
        get: operations["get_clients_client"];
        put?: never;
        post?: never;
        /**
         * Delete a client
         * @description Revokes its tokens and everything users allowed it to do.
         */
        delete: operations["delete_clients_client"];
        options?: never;
        head?: never;
        /** Update a client */
        patch: operations["patch_clients_client"];
        trace?: never;
    };
    "/api/v1/cluster": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get the cluster's status
         * @description Includes what each node reports about itself.
         */
        get: operations["get_cluster"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/cluster/archive": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the condition of the archive */
        get: operations["get_cluster_archive"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/cluster/archive/check": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Check this node's files now
         * @description The node reads all its files, and replaces damaged ones with copies from other nodes.
         */
        post: operations["post_cluster_archive_check"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/cluster/archive/give-up": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Give up a lost file of the archive
         * @description Lists, exports and erasures then work without its contents. This cannot be undone. Orders that can still be read in this node's copy are saved. 409 unless every node and the continuous backup are known to have no sound copy.
         */
        post: operations["post_cluster_archive_give-up"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/cluster/audit": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List the cluster's audit log */
        get: operations["get_cluster_audit"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/cluster/audit.csv": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Export the cluster's audit log as CSV */
        get: operations["get_cluster_audit_csv"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/cluster/backup": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Download a backup
         * @description A consistent copy of all data, in one file with a checksum. Restore it with `usher cluster restore`.
         */
        post: operations["post_cluster_backup"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/cluster/backup/open-sales": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Open sales after a restore
         * @description The continuous backup resumes, and tells the old cluster to stop selling. 409 if sales are open.
         */
        post: operations["post_cluster_backup_open-sales"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/cluster/backup/send-set-aside": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Send the messages that a restore has set aside
         * @description Queues up to 2,000 of them. Repeat it until the status has no `messages_set_aside`.
         */
        post: operations["post_cluster_backup_send-set-aside"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/cluster/backup/settings": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Set up the continuous backup
         * @description The node first writes, reads, lists and deletes an object there. If that fails, nothing is saved and `detail` says why. The backup contains the cluster secret, encrypted under the recovery key.
         */
        put: operations["put_cluster_backup_settings"];
        post?: never;
        /**
         * Turn the continuous backup off
         * @description What has been shipped stays where it is, and is no longer pruned. The cluster forgets the recovery key.
         */
        delete: operations["delete_cluster_backup_settings"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/cluster/backup/snapshot": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Ship a snapshot now
         * @description It has been shipped when the backup's status has a `snapshot_at` of `requested_at` or later.
         */
        post: operations["post_cluster_backup_snapshot"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/cluster/backup/status": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the status of the continuous backup */
        get: operations["get_cluster_backup_status"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/cluster/backup/test": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Try a place for the backup
         * @description The node writes, reads, lists and deletes an object there, as it does for setting up. Nothing is saved.
         */
        post: operations["post_cluster_backup_test"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/cluster/certificate": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get the status of the HTTPS certificate
         * @description The certificate that the cluster obtains for `https.domain` and renews by itself, as this node sees it.
         */
        get: operations["get_cluster_certificate"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/cluster/digest": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get a digest of the state
         * @description Nodes with the same log index have the same digest. Available for the current index, and for the last 256 that are multiples of 1,024. Waits up to 2 s for an index that is not applied yet.
         */
        get: operations["get_cluster_digest"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/cluster/health": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get what is wrong with the cluster
         * @description As this node sees it now. Conditions that last are e-mailed to the operators.
         */
        get: operations["get_cluster_health"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/cluster/init": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Create a cluster
         * @description Makes this node a cluster, once, and creates the first organization with its API key. If the request fails, repeat it until you get the key.
         */
        post: operations["post_cluster_init"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/cluster/keys": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Create an API key with the cluster's secret
         * @description For operators who have no other key. The key has all scopes. Send the request to a node itself: it is refused if it comes through a proxy.
         */
        post: operations["post_cluster_keys"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/cluster/leader": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Transfer leadership to another node */
        post: operations["post_cluster_leader"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/cluster/mail/settings": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Set the mail server
         * @description The node first signs in and names the sender. If that is refused, nothing is saved, and 409 is as for the test. Otherwise all nodes use the server within a second, also for the e-mails that are waiting. 409 too if the node's configuration names a mail server.
         */
        put: operations["put_cluster_mail_settings"];
        post?: never;
        /**
         * Remove the saved mail server
         * @description E-mails then wait in the outbox, and no alerts are sent, unless the configuration names a server.
         */
        delete: operations["delete_cluster_mail_settings"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/cluster/mail/status": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get the mail server in use
         * @description As this node sees it. Passwords and client secrets are never returned.
         */
        get: operations["get_cluster_mail_status"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/cluster/mail/test": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Send a test e-mail
         * @description Saves nothing, and takes up to 25 s. If it fails with 409, `detail` has the server's reply, `remedy` says what to do, and `cause` is `recipient` or that of a sending pause.
         */
        post: operations["post_cluster_mail_test"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/cluster/nodes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Add a node
         * @description The node joins as a learner. It must be running and not belong to a cluster.
         */
        post: operations["post_cluster_nodes"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/cluster/nodes/{node}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /** Remove a node */
        delete: operations["delete_cluster_nodes_node"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/cluster/nodes/{node}/draining": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Take a node out of service, or back into service
         * @description `readyz` then returns 503, so that load balancers stop sending requests. The node accepts no new live connections and hands over leadership, but keeps its copy of the data up to date and still answers requests. Lasts until it is undone or the node restarts.
         */
        put: operations["put_cluster_nodes_node_draining"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/cluster/nodes/{node}/promote": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Make a node a voting member
         * @description 409 `conflict` until the node has caught up.
         */
        post: operations["post_cluster_nodes_node_promote"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/cluster/operators": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List operators */
        get: operations["get_cluster_operators"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/cluster/operators/{user}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /** Make a user an operator */
        put: operations["put_cluster_operators_user"];
        post?: never;
        /**
         * Remove an operator
         * @description The user keeps the account. Takes effect at once.
         */
        delete: operations["delete_cluster_operators_user"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/cluster/second-factors/reset": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Turn off a user's second factor
         * @description For users who lost both their app and their recovery codes. Verify their identity first. The user is notified by e-mail.
         */
        post: operations["post_cluster_second-factors_reset"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/cluster/signing-keys": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List the keys that sign tokens */
        get: operations["get_cluster_signing-keys"];
        put?: never;
        /**
         * Create a new key for signing tokens
         * @description It is published at once and used after 15 minutes. Existing tokens stay valid. 409 if the previous new key is not in use yet.
         */
        post: operations["post_cluster_signing-keys"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/cluster/time": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Compare cluster time with the clocks
         * @description Also shows what setting cluster time to the time of the clocks would do.
         */
        get: operations["get_cluster_time"];
        /**
         * Set cluster time to the clocks' time
         * @description Sets it forward or back to the time on which a majority of the clocks agrees. Does nothing if it is right already. 409 `conflict` if no majority agrees, or if the change differs from `change_ms` by more than 5 s.
         */
        put: operations["put_cluster_time"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/customer-counts": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Count customers and their tags */
        get: operations["get_customer-counts"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/customer-duplicates": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get possible duplicates */
        get: operations["get_customer-duplicates"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/customer-export": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Download customers as a spreadsheet
         * @description Recorded in the audit log. A browser has to confirm the password first.
         */
        get: operations["get_customer-export"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/customer-imports": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Import customers
         * @description A row is recognised by its e-mail address or, if the row or the customer has none, by its name with its phone number or postal address. It then only adds what that customer lacks. A refused row does not stop the others, and its refusals of marketing still count.
         */
        post: operations["post_customer-imports"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/customer-settings": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the settings for consent, and the segments */
        get: operations["get_customer-settings"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        /**
         * Update the settings for consent, or the segments
         * @description JSON merge patch.
         */
        patch: operations["patch_customer-settings"];
        trace?: never;
    };
    "/api/v1/customers": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Find customers
         * @description Newest first; with `q`, best first. Case and accents are ignored.
         */
        get: operations["get_customers"];
        put?: never;
        /**
         * Create a customer
         * @description Orders and reservations create theirs by themselves. 409 if an e-mail address belongs to another.
         */
        post: operations["post_customers"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/customers/{customer}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get a customer
         * @description The ID of a merged record returns the customer that it was merged into.
         */
        get: operations["get_customers_customer"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        /**
         * Update a customer
         * @description JSON merge patch. Without `update_bookings`, orders keep their buyer as it was typed.
         */
        patch: operations["patch_customers_customer"];
        trace?: never;
    };
    "/api/v1/customers/{customer}/bookings/preview": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Count the bookings that an update would change
         * @description Takes the same patch as updating the customer, and says what `update_bookings` would do.
         */
        post: operations["post_customers_customer_bookings_preview"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/customers/{customer}/consents": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Record a consent to marketing, or a refusal */
        post: operations["post_customers_customer_consents"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/customers/{customer}/duplicates/{other}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /**
         * Stop suggesting two customers as duplicates
         * @description They can still be merged.
         */
        delete: operations["delete_customers_customer_duplicates_other"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/customers/{customer}/merges/{other}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Merge another customer into this one
         * @description It gains the other's orders, and the details that it lacks. A refusal of marketing by either counts.
         */
        put: operations["put_customers_customer_merges_other"];
        post?: never;
        /**
         * Undo a merge
         * @description The other gets back its details and orders, and those placed with its e-mail addresses since. Nothing else is corrected: for that, use `…/undo`.
         */
        delete: operations["delete_customers_customer_merges_other"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/customers/{customer}/merges/{other}/preview": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Preview a merge */
        get: operations["get_customers_customer_merges_other_preview"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/customers/{customer}/merges/{other}/undo": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Undo a merge, and correct what was booked and spent since */
        post: operations["post_customers_customer_merges_other_undo"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/customers/{customer}/merges/{other}/undo/preview": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * See what was booked and spent since a merge
         * @description Changes nothing.
         */
        post: operations["post_customers_customer_merges_other_undo_preview"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/customers/{customer}/orders/{order}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Link an order to a customer
         * @description For a sale that was anonymous, or made for the wrong customer.
         */
        put: operations["put_customers_customer_orders_order"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/description-previews": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Preview a description
         * @description Changes nothing.
         */
        post: operations["post_description-previews"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/desk-settings": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the settings of the desk */
        get: operations["get_desk-settings"];
        /**
         * Change the settings of the desk
         * @description `other_register` cannot be switched on while a till is open.
         */
        put: operations["put_desk-settings"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/disputes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List orders with disputes */
        get: operations["get_disputes"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/event-figures": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get an event's figures by its link */
        get: operations["get_event-figures"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/events": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List events */
        get: operations["get_events"];
        put?: never;
        /** Create an event */
        post: operations["post_events"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/events/{event}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get an event */
        get: operations["get_events_event"];
        put?: never;
        post?: never;
        /** Delete an event without showtimes */
        delete: operations["delete_events_event"];
        options?: never;
        head?: never;
        /**
         * Update an event
         * @description JSON merge patch: omitted members are unchanged, null clears optional ones. An event that is not ready for sale cannot be published: 409 `conflict`, and `missing` says why (see `GET /api/v1/events/{event}/check`).
         */
        patch: operations["patch_events_event"];
        trace?: never;
    };
    "/api/v1/events/{event}/check": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Check whether an event can be published
         * @description Lists what is missing, starting with what prevents publication. The rest is advice.
         */
        get: operations["get_events_event_check"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/events/{event}/jsonld": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get an event as schema.org data
         * @description One `Event` for each public showtime, starting with the next.
         */
        get: operations["get_events_event_jsonld"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/events/{event}/promoter-link": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the link to an event's figures */
        get: operations["get_events_event_promoter-link"];
        /**
         * Create a link to an event's figures
         * @description If there is one already, it stays the same.
         */
        put: operations["put_events_event_promoter-link"];
        post?: never;
        /** Revoke the link to an event's figures */
        delete: operations["delete_events_event_promoter-link"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/events/{event}/showtimes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List an event's showtimes */
        get: operations["get_events_event_showtimes"];
        put?: never;
        /** Create a showtime */
        post: operations["post_events_event_showtimes"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/events/{event}/showtimes/series": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Create a series of showtimes
         * @description Creates up to 500 showtimes from a rule, from single dates, or both: all or none. Times are local to the showtimes' `zone` (by default the venue's), so 20:00 stays 20:00 when the clocks change. A time that the clocks skip is moved forward, or left out with timed entry or if the series has the later time too. Of a time that occurs twice the first is taken. `adjusted` lists all of these.
         */
        post: operations["post_events_event_showtimes_series"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/events/{event}/widget": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get what the widget needs to start
         * @description For published events. Pages of any origin can read the response: it is 403 `cross-origin` unless the event's organization has listed that origin among its sites.
         */
        get: operations["get_events_event_widget"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/gift-balance": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Get the balance of a gift voucher
         * @description Changes nothing. After ten wrong codes, one can be tried every 30 seconds.
         */
        post: operations["post_gift-balance"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/gift-orders": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Order a gift voucher
         * @description Paid through the provider or by transfer, like tickets. The order then has the code in `gift`.
         */
        post: operations["post_gift-orders"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/gift-shop": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the settings of the gift shop */
        get: operations["get_gift-shop"];
        /** Change the settings of the gift shop */
        put: operations["put_gift-shop"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/gift-vouchers": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List gift vouchers, newest first */
        get: operations["get_gift-vouchers"];
        put?: never;
        /** Sell a gift voucher */
        post: operations["post_gift-vouchers"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/gift-vouchers/{gift}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a gift voucher */
        get: operations["get_gift-vouchers_gift"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/gift-vouchers/{gift}/block": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Block a gift voucher
         * @description It keeps its balance, but cannot be spent. Unpaid orders keep the part that they have reserved.
         */
        post: operations["post_gift-vouchers_gift_block"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/gift-vouchers/{gift}/payments": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the payment for a gift voucher that was sold at the desk */
        get: operations["get_gift-vouchers_gift_payments"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/gift-vouchers/{gift}/receipts": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List a gift voucher's receipts
         * @description For selling it at the desk, and for voiding it.
         */
        get: operations["get_gift-vouchers_gift_receipts"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/gift-vouchers/{gift}/replace": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Replace a gift voucher
         * @description The balance and all later refunds go to a new voucher, and the old code stops working for good.
         */
        post: operations["post_gift-vouchers_gift_replace"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/gift-vouchers/{gift}/unblock": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Unblock a gift voucher */
        post: operations["post_gift-vouchers_gift_unblock"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/gift-vouchers/{gift}/void": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Void an unspent gift voucher
         * @description The voucher's `voiding` says what is possible. One that was bought online is voided by refunding its order.
         */
        post: operations["post_gift-vouchers_gift_void"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/holds/{hold}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a hold */
        get: operations["get_holds_hold"];
        put?: never;
        post?: never;
        /**
         * Release a hold
         * @description Releasing a hold that has ended has no effect.
         */
        delete: operations["delete_holds_hold"];
        options?: never;
        head?: never;
        /**
         * Change a hold
         * @description With the hold's token as `Authorization: Bearer`. Send all places that the hold is to have, also to change only the code. All or nothing; places that stay are never released and keep their price, and the deadline stays. Without `voucher` the hold keeps its code; `""` removes it.
         */
        patch: operations["patch_holds_hold"];
        trace?: never;
    };
    "/api/v1/holds/{hold}/extend": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Extend a hold
         * @description By the showtime's usual hold time, starting now.
         */
        post: operations["post_holds_hold_extend"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/images": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List your organization's images */
        get: operations["get_images"];
        put?: never;
        /**
         * Upload an image
         * @description A JPEG, PNG or WebP of up to 16 MiB and 40 megapixels, between 1:4 and 4:1 in shape. It is rotated upright, converted to sRGB, stripped of metadata, placed on white if it is transparent, and saved as JPEG in up to four widths (320, 640, 1,280 and 1,920 pixels). The response is sent when a majority of the nodes has the image on disk.
         *
         *     Use the ID in an event's `images`, or as an organization's `logo`, `icon` or `poster`. Unused images are deleted after a day.
         */
        post: operations["post_images"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/images/{image}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get an image's details */
        get: operations["get_images_image"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        /**
         * Set an image's focal point
         * @description Pages and link previews crop images to different shapes, and keep `focus` in view.
         */
        patch: operations["patch_images_image"];
        trace?: never;
    };
    "/api/v1/invoice-settings": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the invoice settings */
        get: operations["get_invoice-settings"];
        /** Change the invoice settings */
        put: operations["put_invoice-settings"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/invoices": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List invoices, newest first */
        get: operations["get_invoices"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/invoices/{invoice}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get an invoice
         * @description By its `sequence`. With `Accept: application/pdf`, as a PDF. If it is `electronic`, the PDF is Factur-X (ZUGFeRD), and `Accept: application/xml` gives the XML inside it.
         */
        get: operations["get_invoices_invoice"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/keys": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List API keys */
        get: operations["get_keys"];
        put?: never;
        /** Create an API key */
        post: operations["post_keys"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/keys/{key}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /**
         * Revoke an API key
         * @description To revoke a key with the scope `cluster`, you need that scope too.
         */
        delete: operations["delete_keys_key"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/ledger": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Export the journal
         * @description Every posting as debit and credit lines, for an accountant. CSV is streamed and has no limit; Excel has up to 250,000 lines.
         */
        get: operations["get_ledger"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/live": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Open the live seat feed (WebSocket)
         * @description Subprotocol `usher.live.v1` (JSON, the default) or `usher.live.v1+binary`.
         *
         *     Send `{"subscribe": {"showtime": "sht_…", "from_index": 17}}` (`from_index` is optional) or `{"unsubscribe": {"showtime": "sht_…"}}`. The reply `{"subscribed": {showtime, channel, epoch, index}}` means that you will get every change after `index`.
         *
         *     Frames are `{channel, showtime, epoch, from, to, changes: [[seat, state], …], areas: [[area, free], …]}`. Each has the latest state of the places that changed within 50 ms (longer under load). Seats and areas are numbered as in the geometry's `places` and `areas`. `from` is exclusive and equals `to` of the showtime's previous frame. `{"heartbeat": index}` follows every 10 s, after all frames up to that index. `{"resync": {showtime}}` and a new `subscribed` mean that frames were skipped: load the seats again. Errors are `{"error": {showtime?, code, detail}}`.
         *
         *     After `subscribed`, get the seats with `X-Min-Log-Index: index`. Ignore frames with `to` ≤ your index, apply frames with `from` ≤ your index, and otherwise start over.
         *
         *     Binary frames are little-endian: u8 version 1, u8 kind 1, u16 0, u32 channel, u64 epoch, u64 from, u64 to, u32 number of seats, u32 number of areas, then u32 seat·4 + state for each seat, then u32 area and u32 free for each area. Everything else is JSON. Reconnect to another node after close code 1012 (this one stops) or 1013 (it has lost the others).
         */
        get: operations["get_live"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/lost-sales": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List the sales that a restore has lost */
        get: operations["get_lost-sales"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/lost-sales-search": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the search for lost sales */
        get: operations["get_lost-sales-search"];
        put?: never;
        /** Search for lost sales again */
        post: operations["post_lost-sales-search"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/lost-sales/{order}/decision": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Decide about a lost sale
         * @description `restore` books the order against its payment and sends the tickets; for an order that the cluster has, it makes the promised refunds. `refund` books and refunds it. `dismiss` frees its places and books nothing, and `reopen` undoes that.
         */
        post: operations["post_lost-sales_order_decision"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/mails": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List sent e-mails and messages
         * @description Those of your organization, or all with the scope `cluster`. Kept for 30 days, up to 100,000. Links are removed for an organization's staff, and whenever a mail server is configured.
         */
        get: operations["get_mails"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/mails/{mail}/retry": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Retry a failed e-mail or message
         * @description Sends it now, and keeps trying for two days.
         */
        post: operations["post_mails_mail_retry"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/marketing-consent": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Answer the e-mail that asks to confirm a consent */
        post: operations["post_marketing-consent"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/messages/{message}/stop": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Stop sending a message
         * @description Recipients who have not been written to yet will not be. 409 if the message has already gone to everybody.
         */
        post: operations["post_messages_message_stop"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/months/{month}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get a month end
         * @description The figures and checks of a month such as `2026-12`. Those of a closed month never change.
         */
        get: operations["get_months_month"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/months/{month}/close": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Close a month
         * @description This cannot be undone. It is refused while a check fails. Closing a closed month changes nothing.
         */
        post: operations["post_months_month_close"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/months/{month}/download": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Download a month
         * @description A ZIP file with the summary, the journal as CSV, Excel and DATEV, the invoices and the till closings. For an open month, the names of the files end in `draft`. The DATEV file needs the adviser and client numbers.
         */
        get: operations["get_months_month_download"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/openapi.json": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get this document */
        get: operations["get_openapi_json"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List orders
         * @description Your organization's orders. Filters ignore case and accents. A page may have fewer items than `limit`; the list ends when `next_cursor` is null.
         */
        get: operations["get_orders"];
        put?: never;
        /**
         * Create an order from holds
         * @description Takes all holds or none, and needs the token of each. Orders that cost nothing and sales at the box office (scope `sell`) are `paid` at once. Any other order is `pending`: it keeps its seats until `payments[0].pays_until`, and the buyer pays at `payments[0].page` or as `transfer` says. If the page is not there yet, get the order again.
         */
        post: operations["post_orders"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders-to-invoice": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List orders whose invoice has to be issued again
         * @description An exchange has cancelled their invoice, and the new one would lack what `invoice_missing` names.
         */
        get: operations["get_orders-to-invoice"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders.csv": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Export orders as CSV
         * @description Takes the same filters as the list of orders, in UTF-8, with one line for each order. Amounts are in minor units. Cells that a spreadsheet would read as a formula start with an apostrophe. Orders placed during the export may be included.
         *
         *     With `language` or `each`, the file is meant for people: it opens in spreadsheets of that language, with amounts such as 133.00 or 133,00, event names, and local times.
         */
        get: operations["get_orders_csv"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders/find": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Request links to your orders by e-mail
         * @description Sends one e-mail with links to all upcoming orders of this address and with its credit, if it has any. The response does not reveal whether it has. Up to three e-mails an hour are sent to an address.
         */
        post: operations["post_orders_find"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders/{order}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get an order */
        get: operations["get_orders_order"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        /**
         * Change an order
         * @description Staff with the scope `sell` can change the buyer and the note. Buyers can change their name, phone number and language until the order is over, and their answers until the showtime starts. Changes are recorded in the order's history.
         */
        patch: operations["patch_orders_order"];
        trace?: never;
    };
    "/api/v1/orders/{order}/calendar.ics": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get an order's dates as a calendar */
        get: operations["get_orders_order_calendar_ics"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders/{order}/cancel": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Cancel an order
         * @description Releases the seats of an unpaid order. If it is paid, all tickets are refunded: staff with the scope `sell` can always do this, buyers if the event allows it. Refused while a payment is being captured. Cancelling twice has no effect.
         */
        post: operations["post_orders_order_cancel"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders/{order}/contact": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        /**
         * Choose how to be notified about an order
         * @description In addition to e-mail: by text message when tickets are issued or a date or seats change, and by browser notification when seats change. The tickets are sent to a new phone number.
         */
        patch: operations["patch_orders_order_contact"];
        trace?: never;
    };
    "/api/v1/orders/{order}/exchanges": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Exchange tickets
         * @description Voids the tickets and adds new ones to the same order, in one step. For staff with the scope `sell`, and for buyers if the event allows it; they need the tokens of the order and of the holds. If the difference is paid through the provider, the old tickets stay valid until then: see `exchange_payment`.
         */
        post: operations["post_orders_order_exchanges"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders/{order}/exchanges/preview": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Calculate an exchange
         * @description Changes nothing. Refused if the exchange would be. Of its payment, only the provider's minimum is checked, also if a buyer names no payment.
         */
        post: operations["post_orders_order_exchanges_preview"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders/{order}/exchanges/proposals": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List dates to exchange tickets for
         * @description By date, each with the same places if they are free, or else the best in the same price tiers. Nothing is held. A page has 20 dates by default, and at most 50.
         */
        get: operations["get_orders_order_exchanges_proposals"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders/{order}/exchanges/{exchange}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /**
         * Give up an exchange that has not been paid
         * @description Releases the new places. Refused once the payment is being captured.
         */
        delete: operations["delete_orders_order_exchanges_exchange"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders/{order}/invoices": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List an order's invoices */
        get: operations["get_orders_order_invoices"];
        put?: never;
        /**
         * Issue an invoice
         * @description An earlier invoice for the order is cancelled by a credit note. Later refunds add credit notes. An invoice that would not be valid is refused with the reason `invoice-incomplete`, and `missing` as in the preview.
         */
        post: operations["post_orders_order_invoices"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders/{order}/invoices/preview": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Preview an invoice
         * @description Changes nothing. Another invoice may take the number first.
         */
        post: operations["post_orders_order_invoices_preview"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders/{order}/letters": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List the e-mails about an order
         * @description With their delivery state. Kept for 30 days.
         */
        get: operations["get_orders_order_letters"];
        put?: never;
        /**
         * Resend an order's tickets
         * @description To the order's current e-mail address. To correct the address, change the order first.
         */
        post: operations["post_orders_order_letters"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders/{order}/options": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Ask what can be done with an order's tickets */
        get: operations["get_orders_order_options"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders/{order}/payments": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List the payments and payouts that staff recorded for an order
         * @description Payments that a provider or a bank statement confirmed are not listed, and cannot be corrected here.
         */
        get: operations["get_orders_order_payments"];
        put?: never;
        /**
         * Take payment for an order on invoice
         * @description Pays `unpaid`, in whole or in part. Without it, this repays a chargeback: `balance.owed_by_buyer`.
         */
        post: operations["post_orders_order_payments"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders/{order}/payouts": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Pay out a refund
         * @description For a refund with `to_pay_out`. The tenders add up to its `amount` less `credited`, `deducted` and `charged_back`. `gift` without a code issues a new voucher. Refused while a payment of the order is disputed.
         */
        post: operations["post_orders_order_payouts"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders/{order}/receipts": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List an order's receipts
         * @description One for the sale, one for each payment of its invoice, and one for each refund that has been paid.
         */
        get: operations["get_orders_order_receipts"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders/{order}/refunds": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Refund tickets
         * @description Releases the seats at once. The money follows, see `refunds` in the response. For staff with the scope `sell`, and for buyers if the event allows it.
         */
        post: operations["post_orders_order_refunds"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders/{order}/refunds/preview": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Calculate a refund
         * @description Changes nothing. Refused if the refund would be.
         */
        post: operations["post_orders_order_refunds_preview"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders/{order}/reissue": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Give tickets new codes
         * @description Their old codes no longer admit anybody.
         */
        post: operations["post_orders_order_reissue"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders/{order}/returns": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Return several tickets for resale
         * @description Returns all of them or none. The buyer gets one e-mail, and the waitlist is offered the places together.
         */
        post: operations["post_orders_order_returns"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders/{order}/tickets": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List an order's tickets
         * @description As JSON, or with `Accept: application/pdf` as a PDF of the valid tickets, one on each page; 409 `conflict` if there are none. Valid tickets have their `code` for their holder and for staff with the scope `sell`.
         */
        get: operations["get_orders_order_tickets"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders/{order}/withdrawal": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Withdraw from the purchase of a gift voucher
         * @description Within 14 days of payment; see `gift.withdrawal` of the order. Voids the voucher and refunds what is left of it, or cancels an unpaid order. The buyer gets an acknowledgement by e-mail. Withdrawing twice has no effect.
         */
        post: operations["post_orders_order_withdrawal"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/orders/{order}/write-off": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Write off a chargeback
         * @description Takes it off the list `to_do`, and no more credit is taken back for it. The books already count it as a loss, and later refunds are still set off against it.
         */
        put: operations["put_orders_order_write-off"];
        post?: never;
        /** Undo a write-off */
        delete: operations["delete_orders_order_write-off"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/organizations": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List organizations
         * @description Your own, or all with the scope `cluster`.
         */
        get: operations["get_organizations"];
        put?: never;
        /**
         * Create an organization
         * @description The response has the organization's first API key, with all scopes except `cluster`.
         */
        post: operations["post_organizations"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/organizations/{organization}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get an organization's public profile */
        get: operations["get_organizations_organization"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        /**
         * Update an organization's public profile
         * @description JSON merge patch: omitted members are unchanged, null clears optional ones.
         */
        patch: operations["patch_organizations_organization"];
        trace?: never;
    };
    "/api/v1/organizations/{organization}/erasures": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Erase a buyer's personal data
         * @description Removes the name, e-mail address, phone number, answers and notes from all orders of an address, as well as the e-mails about them, tickets that were transferred to it, and its waitlist entries. A person's customer record goes too, with its other addresses and merged records. Tickets, scans and totals remain. Cannot be undone.
         */
        post: operations["post_organizations_organization_erasures"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/organizations/{organization}/events.atom": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get an organization's events as a feed
         * @description Up to a hundred listed events, newest first.
         */
        get: operations["get_organizations_organization_events_atom"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/organizations/{organization}/events.ics": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get an organization's showtimes as a calendar
         * @description Public showtimes of its listed events, in UTC. An entry keeps its UID when the showtime is moved.
         */
        get: operations["get_organizations_organization_events_ics"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/organizations/{organization}/example": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Read the example */
        get: operations["get_organizations_organization_example"];
        put?: never;
        /**
         * Add an example
         * @description Adds a venue with a seating plan, three events with showtimes from today on, prices and some orders. The events are unlisted, and their titles say that they are examples. An organization has one example at a time.
         */
        post: operations["post_organizations_organization_example"];
        /**
         * Remove the example
         * @description Removes the example with everything that was done on it: orders, tickets, holds, waitlist entries and e-mails. Online payments are refunded first. Whatever belongs to other events stays. This cannot be undone.
         */
        delete: operations["delete_organizations_organization_example"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/organizations/{organization}/export": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Export all of an organization's data
         * @description A ZIP file of CSV and JSON files, invoices and pictures, all at one log index. Its `README.html` explains them. It has personal data and the codes of tickets and vouchers, but no passwords or keys. It is streamed, and breaks off if it cannot be completed.
         *
         *     Also needs the scopes `sell` and `members`, and among members an owner; a browser has to confirm the password first. Recorded in the audit log. 409 with the reason `export-running` while this node is exporting the organization, or four others.
         */
        get: operations["get_organizations_organization_export"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/organizations/{organization}/export/progress": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get the progress of an export
         * @description Of the latest one on the node that answers.
         */
        get: operations["get_organizations_organization_export_progress"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/organizations/{organization}/gift-shop": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get the gift vouchers on sale
         * @description 404 if the organization sells none online.
         */
        get: operations["get_organizations_organization_gift-shop"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/organizations/{organization}/imports": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Count imported buyers without new tickets */
        get: operations["get_organizations_organization_imports"];
        put?: never;
        /**
         * Import tickets sold in another system
         * @description Up to 20,000 at once, all or none. Tickets whose codes were imported earlier are skipped, so you can send a newer export of the same list. No e-mails are sent. Old codes work at the door until a ticket is transferred.
         */
        post: operations["post_organizations_organization_imports"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/organizations/{organization}/imports/tickets": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Send buyers of imported orders their new tickets
         * @description Once to each buyer with tickets for a future showtime. The old tickets stay valid.
         */
        post: operations["post_organizations_organization_imports_tickets"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/organizations/{organization}/invitations": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List open invitations */
        get: operations["get_organizations_organization_invitations"];
        put?: never;
        /**
         * Invite somebody to an organization
         * @description Sends a link that is valid for a week. Whoever opens it becomes a member, and gets an account if they have none.
         */
        post: operations["post_organizations_organization_invitations"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/organizations/{organization}/invitations/{link}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /** Revoke an invitation */
        delete: operations["delete_organizations_organization_invitations_link"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/organizations/{organization}/members": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List an organization's members */
        get: operations["get_organizations_organization_members"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/organizations/{organization}/members/{user}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /**
         * Remove a member
         * @description Takes effect at once. The last owner cannot be removed. Members can remove themselves.
         */
        delete: operations["delete_organizations_organization_members_user"];
        options?: never;
        head?: never;
        /**
         * Change a member's role
         * @description Takes effect at once. The last owner cannot get another role.
         */
        patch: operations["patch_organizations_organization_members_user"];
        trace?: never;
    };
    "/api/v1/organizations/{organization}/members/{user}/ownership": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Transfer your ownership to another member
         * @description The member becomes an owner, and you become staff.
         */
        post: operations["post_organizations_organization_members_user_ownership"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/organizations/{organization}/message-settings": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the settings for reminders and thank-you e-mails */
        get: operations["get_organizations_organization_message-settings"];
        /**
         * Change the settings for reminders and thank-you e-mails
         * @description Applies to showtimes whose sending time has not passed.
         */
        put: operations["put_organizations_organization_message-settings"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/organizations/{organization}/payment-method": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get how an organization's buyers pay */
        get: operations["get_organizations_organization_payment-method"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/organizations/{organization}/quiet-hours": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get the quiet hours
         * @description E-mails that can wait are not sent during these hours. 21:00 to 8:00 unless changed.
         */
        get: operations["get_organizations_organization_quiet-hours"];
        /**
         * Change the quiet hours
         * @description Tickets, payments, links, and anything about a showtime that starts before the quiet hours end are still sent at any time.
         */
        put: operations["put_organizations_organization_quiet-hours"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/organizations/{organization}/retention": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get how long buyers' personal data is kept */
        get: operations["get_organizations_organization_retention"];
        /**
         * Change how long buyers' personal data is kept
         * @description Also applies to past showtimes: data older than this is erased at once. Among members, only owners can change it. All owners get an e-mail.
         */
        put: operations["put_organizations_organization_retention"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/organizations/{organization}/sites": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the sites that may embed the widget */
        get: operations["get_organizations_organization_sites"];
        /**
         * Replace the sites that may embed the widget
         * @description Pages of these origins can read this organization's published dates and seats, follow them live, and place holds. They get no other access, and none with cookies. The response has the origins as browsers write them, sorted.
         */
        put: operations["put_organizations_organization_sites"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/organizations/{organization}/templates": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List an organization's e-mail templates
         * @description With the purpose of each template, its variables, and whether it was customized.
         */
        get: operations["get_organizations_organization_templates"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/organizations/{organization}/templates/{occasion}/{language}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get an e-mail template */
        get: operations["get_organizations_organization_templates_occasion_language"];
        /**
         * Save a draft of an e-mail template
         * @description The draft is not sent until you publish it. If it cannot be rendered, it is refused: `pointer`, `line` and `column` say where the error is, and `word` names an unknown variable.
         */
        put: operations["put_organizations_organization_templates_occasion_language"];
        post?: never;
        /**
         * Reset an e-mail template
         * @description Deletes your template and its draft, and uses the built-in one again.
         */
        delete: operations["delete_organizations_organization_templates_occasion_language"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/organizations/{organization}/templates/{occasion}/{language}/page": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Preview an e-mail as HTML
         * @description For use in a frame. The page runs no scripts and loads nothing.
         */
        get: operations["get_organizations_organization_templates_occasion_language_page"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/organizations/{organization}/templates/{occasion}/{language}/preview": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Preview an e-mail as text
         * @description Renders the draft, or the template in use, with the data of an order. Links do not work.
         */
        get: operations["get_organizations_organization_templates_occasion_language_preview"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/organizations/{organization}/templates/{occasion}/{language}/test": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Send yourself a test e-mail
         * @description Sends the draft, or the template in use, to the address of the user who is signed in.
         */
        post: operations["post_organizations_organization_templates_occasion_language_test"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/organizations/{organization}/templates/{occasion}/{language}/use": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Publish the draft of an e-mail template
         * @description New e-mails use it from now on.
         */
        post: operations["post_organizations_organization_templates_occasion_language_use"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/organizations/{organization}/ticket-keys": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List the public keys of ticket codes
         * @description With these keys, anyone can tell genuine codes from forged ones offline.
         */
        get: operations["get_organizations_organization_ticket-keys"];
        put?: never;
        /**
         * Create a new key for ticket codes
         * @description Codes signed with the previous 15 keys stay valid. Tickets opened from now on show a code signed with the new key.
         */
        post: operations["post_organizations_organization_ticket-keys"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/packages": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List packages
         * @description Those that are on sale or will be. Staff who name no `organization` get all of their own instead, drafts too. Oldest first.
         */
        get: operations["get_packages"];
        put?: never;
        /**
         * Create a package
         * @description Up to 60 showtimes that are sold together, with the same seat at each. To go on sale, their events must be published and they must not be drafts, but their own sales may open later.
         */
        post: operations["post_packages"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/packages/preview": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Preview a package
         * @description Checks it and works out its shares, without storing anything.
         */
        post: operations["post_packages_preview"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/packages/{package}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a package */
        get: operations["get_packages_package"];
        put?: never;
        post?: never;
        /**
         * Delete a package
         * @description Only while it has neither holds nor season tickets.
         */
        delete: operations["delete_packages_package"];
        options?: never;
        head?: never;
        /**
         * Update a package
         * @description JSON merge patch. What has been held or sold keeps its price. `showtimes` cannot change once the package has holds or season tickets.
         */
        patch: operations["patch_packages_package"];
        trace?: never;
    };
    "/api/v1/packages/{package}/holds": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Hold seats for all dates
         * @description All dates or none, on the plan of the package's `home`. The result is one hold, which is read, extended, released and ordered like any other, but cannot be changed or reserved. Its `package` shows any substitute seats. If one date is in the way, the 409 has its `showtime`.
         */
        post: operations["post_packages_package_holds"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/packages/{package}/seats": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get the seats that are free on every date
         * @description On the plan of the package's `home`. To keep them current, subscribe to its showtimes on the live feed, and ask again after a frame. The response may be up to 250 ms old, but never older than `X-Min-Log-Index`. 409 `not-on-sale` if no date is left.
         */
        get: operations["get_packages_package_seats"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/payment-alerts": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get what stops online payments and refunds */
        get: operations["get_payment-alerts"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/payment-options": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Ask how holds can be paid
         * @description Changes nothing, and needs the token of each hold.
         */
        post: operations["post_payment-options"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/payment-status": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Ask whether an order was paid
         * @description For the page that buyers return to from the payment provider, in a browser without the order's token. The token gives no access to the order or its tickets.
         */
        get: operations["get_payment-status"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/payments/webhook": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Receive events from the payment provider
         * @description Signed as in Standard Webhooks (`webhook-id`, `webhook-timestamp`, `webhook-signature`) and at most 5 minutes old. Events can arrive repeatedly, late or out of order.
         */
        post: operations["post_payments_webhook"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/payments/webhook/{organization}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Receive events from an organization's Stripe account
         * @description Signed by Stripe (`Stripe-Signature`), for test and live mode alike.
         */
        post: operations["post_payments_webhook_organization"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/payouts": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List orders with refunds to pay out */
        get: operations["get_payouts"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/plans/{plan}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a seating plan */
        get: operations["get_plans_plan"];
        put?: never;
        post?: never;
        /**
         * Delete a seating plan
         * @description Works only if no showtime uses it and no earlier order needs it to name its seats.
         */
        delete: operations["delete_plans_plan"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/plans/{plan}/capacity": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Get a version of a plan with other capacities
         * @description Changes no showtime: give them the returned plan.
         */
        post: operations["post_plans_plan_capacity"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/plans/{plan}/export": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Export a seating plan
         * @description Returns the plan in the open format it can be imported from, including members that Usher does not know. Importing it again gives the same plan with the same hash.
         */
        get: operations["get_plans_plan_export"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/plans/{plan}/geometry": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get what is needed to draw a seating plan
         * @description Sections, rows, places in index order, and areas. It never changes, so it can be cached forever.
         */
        get: operations["get_plans_plan_geometry"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/postings/{posting}/method-changes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Change the payment method of a sale, payment or payout
         * @description Possible until the posting's till is closed. Tickets stay valid.
         */
        post: operations["post_postings_posting_method-changes"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/postings/{posting}/reversal": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Reverse a payment, payout or cash movement
         * @description Adds a reversing entry. An invoice is unpaid again, and a refund is due again. If the posting's till is closed, its closing report stays as it is.
         */
        post: operations["post_postings_posting_reversal"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/price-defaults": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the default fees and taxes */
        get: operations["get_price-defaults"];
        /**
         * Set the default fees and taxes
         * @description The staff pages fill them in for new events. Existing showtimes, and those that programs create, are not affected.
         */
        put: operations["put_price-defaults"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/report-schedule": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get who is sent reports */
        get: operations["get_report-schedule"];
        /**
         * Change who is sent reports
         * @description The takings of the day or week before are sent every morning, or every Monday morning.
         */
        put: operations["put_report-schedule"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/reports": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get a report of sales and refunds
         * @description Sums of the ledger. Ask again with the `index` of a report to get the same amounts, on any node.
         */
        get: operations["get_reports"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/reservations": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List reservations */
        get: operations["get_reservations"];
        put?: never;
        /**
         * Keep a hold under a name
         * @description Repeat it for the same hold to change the reservation. Order the hold to collect it; release it to cancel.
         */
        post: operations["post_reservations"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/reservations/preview": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Calculate a reservation
         * @description Changes nothing. Refused if the reservation would be.
         */
        post: operations["post_reservations_preview"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/sales": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get sales by day
         * @description Counts valid tickets on the day they were ordered, for up to 1,100 days.
         */
        get: operations["get_sales"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/search": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Search events
         * @description Finds words in any order and inflection (English, German, French), ignores case and accents, tolerates typos, and completes the last word. All filters must match the same showtime. Past showtimes are only included if `from` is in the past. Availability is current; everything else is as of `X-Log-Index`. Highlights are plain text.
         */
        get: operations["get_search"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/search/suggestions": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get search suggestions
         * @description Titles, venues, cities and categories of public events, by the beginnings of words. Tolerates typos.
         */
        get: operations["get_search_suggestions"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/season-tickets": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List season tickets
         * @description Your organization's, oldest first. A buyer must name their `order`. With `order` and `Accept: application/pdf`, the order's cards in one file.
         */
        get: operations["get_season-tickets"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/season-tickets/{season_ticket}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get a season ticket
         * @description As JSON, or its card with `Accept: application/pdf` or `image/svg+xml`. The card admits at every showtime for which the season ticket has a ticket that was not transferred, and shares that ticket's admission.
         */
        get: operations["get_season-tickets_season_ticket"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        /**
         * End a season ticket, or bring it back
         * @description Ending gives up the right to the seat. It refunds nothing, and the tickets and the card stay valid. Refunding all its tickets ends a season ticket too.
         */
        patch: operations["patch_season-tickets_season_ticket"];
        trace?: never;
    };
    "/api/v1/season-tickets/{season_ticket}/card": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Replace a card
         * @description For a lost card, whose code stops working. The evenings' own tickets stay as they are. For the buyer, and for staff with the scope `sell`.
         */
        post: operations["post_season-tickets_season_ticket_card"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/season-tickets/{season_ticket}/passes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Add a card to Apple Wallet or Google Wallet
         * @description As for a ticket. The pass shows the next evening.
         */
        post: operations["post_season-tickets_season_ticket_passes"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/sending-pauses": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get why e-mails or text messages are not going out
         * @description A pause applies to all organizations of the cluster.
         */
        get: operations["get_sending-pauses"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/sessions": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List your sessions */
        get: operations["get_sessions"];
        put?: never;
        /**
         * Sign in
         * @description Sets the session cookie, which is valid for 30 days. The response does not reveal whether an address has an account. If the account has a second factor, a correct password returns 401 `code-missing`: send the request again with the `code`. A user can have 20 sessions; signing in again ends the oldest.
         */
        post: operations["post_sessions"];
        /** End all your other sessions */
        delete: operations["delete_sessions"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/sessions/challenge": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Start signing in with a passkey
         * @description Returns `PublicKeyCredentialRequestOptionsJSON` for WebAuthn, valid for five minutes.
         */
        post: operations["post_sessions_challenge"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/sessions/passkey": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Sign in with a passkey
         * @description Needs no password or second factor.
         */
        post: operations["post_sessions_passkey"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/sessions/sign-out": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Sign out */
        post: operations["post_sessions_sign-out"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/sessions/status": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Ask whether you are signed in
         * @description For pages, whose scripts cannot read the session cookie. Guests get an answer too.
         */
        get: operations["get_sessions_status"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/sessions/{session}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /** End one of your sessions */
        delete: operations["delete_sessions_session"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/showtime-changes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the changes that are waiting */
        get: operations["get_showtime-changes"];
        put?: never;
        /**
         * Apply a previewed change
         * @description Send the showtimes that the preview has included, and its `fingerprint`. All of them change or none: 409 with the reason `preview-outdated` if any has been edited since, or has other warnings now. A cancellation, a postponement, or a new date for a showtime with customers stops its sales at once, and takes effect after ten minutes unless it is undone. A cancelled showtime can be put on sale again.
         */
        post: operations["post_showtime-changes"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/showtime-changes/preview": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Preview a change to showtimes
         * @description Changes nothing. Ask again after changing an `include`.
         */
        post: operations["post_showtime-changes_preview"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/showtime-changes/{pending}/complete": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Let a change take effect now */
        post: operations["post_showtime-changes_pending_complete"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/showtime-changes/{pending}/undo": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Undo a change
         * @description Its showtimes are as before, and no customer hears of it. 409 with the reason `undo-too-late` once it is due.
         */
        post: operations["post_showtime-changes_pending_undo"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/showtimes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List showtimes by date
         * @description Showtimes of all events you can list, earliest first. A page may have fewer items than `limit`; the list ends when `next_cursor` is null.
         */
        get: operations["get_showtimes"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/showtimes/{showtime}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a showtime */
        get: operations["get_showtimes_showtime"];
        put?: never;
        post?: never;
        /**
         * Delete a showtime
         * @description Works only if nobody has ever ordered tickets for it, is buying some now or has joined its waitlist. Cancel other showtimes instead. Showtimes of the example are deleted with their orders.
         */
        delete: operations["delete_showtimes_showtime"];
        options?: never;
        head?: never;
        /**
         * Update a showtime
         * @description JSON merge patch: omitted members are unchanged, null clears optional ones. Changing `plan` moves held, sold and blocked seats to the new plan, or is refused (see `POST /api/v1/showtimes/{showtime}/plan`). Areas are changed in the same way.
         */
        patch: operations["patch_showtimes_showtime"];
        trace?: never;
    };
    "/api/v1/showtimes/{showtime}/attendance": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get a showtime's attendance
         * @description To follow it, poll every second or two with `If-None-Match`: the response is 304 until somebody enters or leaves.
         */
        get: operations["get_showtimes_showtime_attendance"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/showtimes/{showtime}/audience": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Count the ticket holders you can write to */
        get: operations["get_showtimes_showtime_audience"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/showtimes/{showtime}/availability": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Count places by state */
        get: operations["get_showtimes_showtime_availability"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/showtimes/{showtime}/blocks": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List a showtime's blocks */
        get: operations["get_showtimes_showtime_blocks"];
        put?: never;
        /**
         * Block seats
         * @description Takes them off sale.
         */
        post: operations["post_showtimes_showtime_blocks"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/showtimes/{showtime}/blocks/{block}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        /**
         * Delete a block
         * @description Puts its seats back on sale.
         */
        delete: operations["delete_showtimes_showtime_blocks_block"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/showtimes/{showtime}/briefing": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the briefing for door staff */
        get: operations["get_showtimes_showtime_briefing"];
        /** Replace the briefing for door staff */
        put: operations["put_showtimes_showtime_briefing"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/showtimes/{showtime}/choice": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Offer buyers a choice
         * @description For a showtime that is cancelled or postponed, and whose refunds have not begun. Its buyers get an e-mail, and another if the choice is changed. Refunding the showtime ends the choice.
         */
        put: operations["put_showtimes_showtime_choice"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/showtimes/{showtime}/door-list": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Download the valid tickets for offline doors
         * @description A door uses this list to scan without a network, and uploads its scans later. With `Accept: application/jose`, the list is signed (JWS with `typ` `door-list+jose`) by the organization's newest ticket key, and also has `organization`, `showtime`, the log `index` and time `at` of the list, and the `cursor` of the page.
         */
        get: operations["get_showtimes_showtime_door-list"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/showtimes/{showtime}/guest-list": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List the orders with complimentary tickets */
        get: operations["get_showtimes_showtime_guest-list"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/showtimes/{showtime}/holds": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List active holds
         * @description Holds without an order.
         */
        get: operations["get_showtimes_showtime_holds"];
        put?: never;
        /**
         * Hold seats
         * @description All or nothing. Needs no authentication: the `token` in the response gives access to the hold. 404 while the event or the showtime is a draft; 409 `not-on-sale` if tickets are not on sale now. `detail` says which. 429 `queue-required` without an admitted `X-Queue-Ticket` if there is a queue.
         */
        post: operations["post_showtimes_showtime_holds"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/showtimes/{showtime}/messages": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List the messages to a showtime's ticket holders
         * @description With their progress. Reminders and thank-you messages are not included.
         */
        get: operations["get_showtimes_showtime_messages"];
        put?: never;
        /**
         * Send a message to ticket holders
         * @description To everybody, a section, a price tier, or those who have not been admitted yet. A person with several tickets gets one message. If a ticket was transferred, its new holder gets the message.
         */
        post: operations["post_showtimes_showtime_messages"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/showtimes/{showtime}/messages/preview": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Preview a message to ticket holders
         * @description Sends nothing.
         */
        post: operations["post_showtimes_showtime_messages_preview"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/showtimes/{showtime}/plan": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Move a showtime to another version of its seating plan
         * @description Matches held, sold and blocked seats by ID, or by section, row and number if the ID no longer exists; areas by ID or name. All or nothing: 409 `conflict` if any of them would disappear or change its price tier. `lost`, `repriced` and `areas` then name the first hundred. Clients of the live feed are told to load the plan again. With `dry_run`, nothing is changed.
         */
        post: operations["post_showtimes_showtime_plan"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/showtimes/{showtime}/queue": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * See how the queue stands
         * @description With `X-Queue-Ticket`, also how that ticket stands.
         */
        get: operations["get_showtimes_showtime_queue"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/showtimes/{showtime}/queue/links": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Request a link to join without a proof of work */
        post: operations["post_showtimes_showtime_queue_links"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/showtimes/{showtime}/queue/settings": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a queue's settings and figures */
        get: operations["get_showtimes_showtime_queue_settings"];
        /** Set up or steer a queue */
        put: operations["put_showtimes_showtime_queue_settings"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/showtimes/{showtime}/queue/tickets": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Join the queue
         * @description The same person gets the same number until their turn is over. May be refused with `proof-required` or `address-limit`.
         */
        post: operations["post_showtimes_showtime_queue_tickets"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/showtimes/{showtime}/refunds": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the progress of a showtime's refunds */
        get: operations["get_showtimes_showtime_refunds"];
        put?: never;
        /**
         * Refund a cancelled showtime
         * @description Refunds all its tickets, order by order, as fast as the payment provider allows, and continues by itself if nodes fail. Call it again when it is done to refund orders that were paid at the last moment.
         */
        post: operations["post_showtimes_showtime_refunds"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/showtimes/{showtime}/reseat": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Move tickets to other seats
         * @description To free seats, seats given up by other tickets in the same request, or blocked seats (this also needs the scope `catalogue`). Tickets of different orders can be swapped. All or nothing. Prices do not change: `place_tier` is set if the new seat is in another price tier. Ticket codes stay valid.
         */
        post: operations["post_showtimes_showtime_reseat"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/showtimes/{showtime}/sale-alerts": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Request an e-mail before tickets go on sale
         * @description For showtimes whose sale has not started. The e-mail is sent half an hour before the sale starts, even if that time changes, and not at all if the showtime is cancelled. The response does not reveal whether the address was already on the list.
         */
        post: operations["post_showtimes_showtime_sale-alerts"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/showtimes/{showtime}/scans": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Scan a ticket
         * @description If the ticket is not valid, the response is still 200 and says why. If the request fails, repeat it with the same idempotency key: the ticket is admitted only once.
         */
        post: operations["post_showtimes_showtime_scans"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/showtimes/{showtime}/scans/upload": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Upload the scans of an offline door
         * @description Up to 500 at a time. Scans are judged in the order they were made, also against scans by other doors before and since. Each has its own result. Uploading a scan again has no effect, so if the request fails, upload all of them again.
         */
        post: operations["post_showtimes_showtime_scans_upload"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/showtimes/{showtime}/seats": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get the state of every seat
         * @description As JSON, or packed with `Accept: application/vnd.usher.seats`: a 32-byte header, then 2 bits for each seat. The header is little-endian: `USHS`, u8 version 1, u8 bits 2, u16 header length 32, u32 seats, u32 0, u64 index, u64 epoch. Seat n is in byte n/4, at bits 2*(n mod 4) and the next. The response may be up to 250 ms old, but never older than `X-Min-Log-Index`.
         */
        get: operations["get_showtimes_showtime_seats"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/showtimes/{showtime}/voucher": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * See what a voucher unlocks
         * @description Does not use the voucher: send its code again with the hold. Refused if a hold with this code would be.
         */
        post: operations["post_showtimes_showtime_voucher"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/showtimes/{showtime}/waitlist": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get a waitlist
         * @description Its settings, and how many people want which tickets.
         */
        get: operations["get_showtimes_showtime_waitlist"];
        put?: never;
        /**
         * Join a waitlist
         * @description For tickets that are not available now; otherwise 409 `seats-available`. The buyer must confirm the e-mail address through a link to get a place in line, except when signed in with that address or added by staff. An address can join the waitlist of a showtime once: 409 `already-waiting` sends the link again.
         */
        post: operations["post_showtimes_showtime_waitlist"];
        delete?: never;
        options?: never;
        head?: never;
        /**
         * Update a waitlist's settings
         * @description JSON merge patch.
         */
        patch: operations["patch_showtimes_showtime_waitlist"];
        trace?: never;
    };
    "/api/v1/showtimes/{showtime}/waitlist.csv": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Export a waitlist as CSV */
        get: operations["get_showtimes_showtime_waitlist_csv"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/showtimes/{showtime}/waitlist/entries": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List the entries of a waitlist
         * @description Oldest first. Entries are kept for 30 days after they end.
         */
        get: operations["get_showtimes_showtime_waitlist_entries"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/showtimes/{showtime}/waitlist/invitations": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List extra dates for a waitlist
         * @description Other showtimes of the event that are not on public sale yet, and those that people on the waitlist were invited to.
         */
        get: operations["get_showtimes_showtime_waitlist_invitations"];
        put?: never;
        /**
         * Invite a waitlist to an extra date
         * @description Offers people the tickets they want, in the order of the line, until none are left. They keep their place in line until they buy. Nobody is invited to the same date twice.
         */
        post: operations["post_showtimes_showtime_waitlist_invitations"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/stripe": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get your Stripe settings */
        get: operations["get_stripe"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/stripe/check": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Check the account in use
         * @description Asks Stripe whether the account can charge, and creates and expires one Checkout Session. No money moves. Success ends the alerts about refused payments and about the account; otherwise 409 says why.
         */
        post: operations["post_stripe_check"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/stripe/keys": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Save Stripe keys for a mode
         * @description Stripe is asked whose key it is. For a known account, a secret that is left out is kept. A new account needs both, and takes the new orders of its mode; earlier orders stay with their account. A live key is saved only if it passes the check of `POST /api/v1/stripe/check`.
         */
        post: operations["post_stripe_keys"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/stripe/mode": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Switch between test and live
         * @description Applies to new orders. Earlier orders are captured and refunded where they were paid. Going live fails with 409 unless the account passes the check of `POST /api/v1/stripe/check`.
         */
        put: operations["put_stripe_mode"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/stripe/test-payment": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Make a test payment
         * @description Creates, cancels, captures and refunds payments with your test key. No money moves.
         */
        post: operations["post_stripe_test-payment"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/subscriptions/{token}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get an e-mail subscription
         * @description Whether an organization may send an address e-mails that are not about an order. The token is in the link in such an e-mail.
         */
        get: operations["get_subscriptions_token"];
        /** Unsubscribe, or subscribe again */
        put: operations["put_subscriptions_token"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/tasks": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List pending tasks
         * @description Your organization's.
         */
        get: operations["get_tasks"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/tasks/{task}/resolve": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Resolve a failed task
         * @description Look up the outcome at the provider first. The order continues as if the provider had reported it.
         */
        post: operations["post_tasks_task_resolve"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/tasks/{task}/retry": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Retry a task now
         * @description If the provider could not make a refund, it is requested again.
         */
        post: operations["post_tasks_task_retry"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/tickets.csv": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Export tickets as CSV
         * @description Like the export of orders, with one line for each ticket, void ones included. `showtime`, `event` and `place` leave out an order's other tickets; `state` is the order's. `price_minor` includes the ticket's own fees and taxes. `code` needs the scope `sell`.
         */
        get: operations["get_tickets_csv"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/tickets/{ticket}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get a ticket
         * @description As JSON, with `Accept: application/pdf` as a PDF, or with `Accept: image/svg+xml` as a QR code. For the buyer, the person it was transferred to, and staff. Only the current holder and staff with the scope `sell` can see the code. 409 `conflict` if the ticket was refunded or transferred to somebody else.
         */
        get: operations["get_tickets_ticket"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/tickets/{ticket}/passes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Add a ticket to Apple Wallet or Google Wallet
         * @description For whoever may see the ticket's code. An organization's `wallets` says which wallets it offers; any other gets 409 `conflict`. Apple's link works for ten minutes. 502 if Google does not take the pass in time.
         */
        post: operations["post_tickets_ticket_passes"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/tickets/{ticket}/return": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Return a ticket for resale
         * @description The ticket becomes void, and its place goes to the waitlist or on sale. Its price without fees is refunded when one more place is sold. For staff with the scope `sell`, for buyers if the event has `resale` and the price tier is sold out, and for subscribers as their season ticket's `returns_left` says.
         */
        post: operations["post_tickets_ticket_return"];
        /**
         * Take back a returned ticket
         * @description If somebody holds its place, the ticket's `resale` becomes `wanted_back`, and it is valid again unless they buy.
         */
        delete: operations["delete_tickets_ticket_return"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/tickets/{ticket}/scans": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List a ticket's scans
         * @description In the order they were made. A ticket keeps 32 scans; beyond that, the oldest that admitted nobody are dropped first. Without `limit`, all are returned.
         */
        get: operations["get_tickets_ticket_scans"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/tickets/{ticket}/transfer": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Transfer a ticket
         * @description The ticket gets a new code, and the old one stops working. For the buyer, for the ticket's holder (whose response only has `token`), and for staff with the scope `sell`. Give the `token` to the new holder, for example as a link to `/t/TICKET#TOKEN`. Sent as `Authorization: Bearer`, it gives access to the ticket and its code until the ticket is transferred again.
         */
        post: operations["post_tickets_ticket_transfer"];
        /**
         * Take a transferred ticket back
         * @description For the buyer, and for staff with the scope `sell`, until the ticket has been used. It gets a new code, and the holder's code and token stop working. The holder is not told.
         */
        delete: operations["delete_tickets_ticket_transfer"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/tills": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List tills, newest first */
        get: operations["get_tills"];
        put?: never;
        /**
         * Open your till
         * @description Until it is closed, everything that the caller takes or pays out in its currency counts in it.
         */
        post: operations["post_tills"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/tills/current": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get your open till */
        get: operations["get_tills_current"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/tills/{till}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a till */
        get: operations["get_tills_till"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/tills/{till}/close": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Close a till
         * @description It gets the next closing number and never changes again.
         */
        post: operations["post_tills_till_close"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/tills/{till}/movements": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List a till's cash movements */
        get: operations["get_tills_till_movements"];
        put?: never;
        /** Put cash in or take it out */
        post: operations["post_tills_till_movements"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/tills/{till}/postings": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List a till's sales and other postings, newest first */
        get: operations["get_tills_till_postings"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/unpaid-orders": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List unpaid orders on invoice */
        get: operations["get_unpaid-orders"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/venues": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List venues */
        get: operations["get_venues"];
        put?: never;
        /** Create a venue */
        post: operations["post_venues"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/venues/{venue}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a venue */
        get: operations["get_venues_venue"];
        put?: never;
        post?: never;
        /** Delete a venue without seating plans */
        delete: operations["delete_venues_venue"];
        options?: never;
        head?: never;
        /**
         * Update a venue
         * @description JSON merge patch: omitted members are unchanged, null clears optional ones.
         */
        patch: operations["patch_venues_venue"];
        trace?: never;
    };
    "/api/v1/venues/{venue}/notes": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get a venue's notes for visitors
         * @description They are also in the venue's `notes`.
         */
        get: operations["get_venues_venue_notes"];
        /**
         * Replace a venue's notes for visitors
         * @description Shown on event pages, orders and tickets, and in e-mails.
         */
        put: operations["put_venues_venue_notes"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/venues/{venue}/plans": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List a venue's seating plans */
        get: operations["get_venues_venue_plans"];
        put?: never;
        /**
         * Import a seating plan
         * @description Accepts the open JSON format for seating plans, with these additions: `attributes` of seats (`wheelchair`, `companion`, `restricted_view`, `aisle`), `capacity`, `area_id` and `category` of areas, and `focal_point` of the plan. Unknown members are kept.
         *
         *     Also accepts CSV (`Content-Type: text/csv`) with commas, semicolons or tabs. The first line names the columns: `section`, `row`, `seat`, `x`, `y`, `category`, `attributes`, `area`, `capacity`, `id`. Each further line is a seat or an area. Files can be in UTF-8, UTF-16, or the encoding given as `charset`.
         *
         *     A plan has up to 16 MiB and 100,000 places, and no two places with the same label. Names that differ only in case, spaces or Unicode form are treated as one. Seats are ordered by position, or by number if they have none. `warnings` lists everything that was changed. If a plan is refused, `pointer` (in CSV: `line` and `column`) says where it is wrong. A node reads two plans at a time and answers 429 if too many are waiting.
         */
        post: operations["post_venues_venue_plans"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/venues/{venue}/plans/generate": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Generate a seating plan
         * @description Blocks of straight or curved rows with aisles, numbering schemes and a category for each row; areas without numbered seats.
         */
        post: operations["post_venues_venue_plans_generate"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/venues/{venue}/views": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the views from a venue's sections */
        get: operations["get_venues_venue_views"];
        /**
         * Replace the views from a venue's sections
         * @description Buyers see them when they choose seats.
         */
        put: operations["put_venues_venue_views"];
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/vouchers": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List vouchers
         * @description Your organization's. A page may have fewer items than `limit`; the list ends when `next_cursor` is null.
         */
        get: operations["get_vouchers"];
        put?: never;
        /**
         * Create a voucher
         * @description A voucher can give a discount, unlock hidden ticket types, open a block, or any combination. Without a `code`, it gets a random one of 12 characters. Choose your own only for codes that may become public.
         */
        post: operations["post_vouchers"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/vouchers/bulk": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Create many vouchers
         * @description Up to 1,000 with random codes: all or none.
         */
        post: operations["post_vouchers_bulk"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/vouchers/{voucher}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a voucher */
        get: operations["get_vouchers_voucher"];
        put?: never;
        post?: never;
        /**
         * End a voucher
         * @description It can no longer be used, and its code is available again. Holds and orders that already use it do not change. A voucher that was used can still be read, as `ended`; others are deleted.
         */
        delete: operations["delete_vouchers_voucher"];
        options?: never;
        head?: never;
        /**
         * Update a voucher
         * @description JSON merge patch: omitted members are unchanged, null clears optional ones. Holds and orders that already use it do not change.
         */
        patch: operations["patch_vouchers_voucher"];
        trace?: never;
    };
    "/api/v1/waitlist/{entry}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a waitlist entry */
        get: operations["get_waitlist_entry"];
        put?: never;
        post?: never;
        /**
         * Leave a waitlist
         * @description Also declines an offer. Leaving twice has no effect.
         */
        delete: operations["delete_waitlist_entry"];
        options?: never;
        head?: never;
        /**
         * Update a waitlist entry
         * @description JSON merge patch. The place in line does not change.
         */
        patch: operations["patch_waitlist_entry"];
        trace?: never;
    };
    "/api/v1/waitlist/{entry}/confirmation": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Confirm a waitlist entry
         * @description Needs the token from the e-mail, which proves that the address belongs to the buyer.
         */
        post: operations["post_waitlist_entry_confirmation"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/waitlist/{entry}/contact": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        /**
         * Choose how to be notified about waitlist offers
         * @description In addition to e-mail: by text message or browser notification.
         */
        patch: operations["patch_waitlist_entry_contact"];
        trace?: never;
    };
    "/api/v1/waitlist/{entry}/offer": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Offer tickets out of turn
         * @description From free or reserved seats. 409 if none of them match the entry.
         */
        post: operations["post_waitlist_entry_offer"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/wallets": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get your wallet settings */
        get: operations["get_wallets"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/wallets/apple": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Set up Apple Wallet
         * @description Also renews the certificate. Existing passes keep updating if its pass type identifier is the same.
         */
        put: operations["put_wallets_apple"];
        post?: never;
        /**
         * Turn off Apple Wallet
         * @description Existing passes keep their codes, but are never updated again.
         */
        delete: operations["delete_wallets_apple"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/wallets/apple/downloads/{serial}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Download a pass for Apple Wallet
         * @description `POST /api/v1/tickets/{ticket}/passes` makes the link.
         */
        get: operations["get_wallets_apple_downloads_serial"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/wallets/apple/v1/devices/{device}/registrations/{pass_type}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List an Apple device's updated passes */
        get: operations["get_wallets_apple_v1_devices_device_registrations_pass_type"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/wallets/apple/v1/devices/{device}/registrations/{pass_type}/{serial}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Register an Apple device for updates to a pass
         * @description With `Authorization: ApplePass` and the pass's token.
         */
        post: operations["post_wallets_apple_v1_devices_device_registrations_pass_type_serial"];
        /**
         * Stop updating a pass on an Apple device
         * @description With `Authorization: ApplePass` and the pass's token.
         */
        delete: operations["delete_wallets_apple_v1_devices_device_registrations_pass_type_serial"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/wallets/apple/v1/log": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Receive error messages from Apple Wallet
         * @description Anybody can send them, so they are logged at the level `debug` only.
         */
        post: operations["post_wallets_apple_v1_log"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/wallets/apple/v1/passes/{pass_type}/{serial}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Send Apple Wallet the latest version of a pass
         * @description With `Authorization: ApplePass` and the pass's token. The pass is void and has no code if its ticket was refunded, transferred or reissued.
         */
        get: operations["get_wallets_apple_v1_passes_pass_type_serial"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/wallets/google": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        /**
         * Set up Google Wallet
         * @description Google is asked whether the service account may act for the issuer.
         */
        put: operations["put_wallets_google"];
        post?: never;
        /**
         * Turn off Google Wallet
         * @description Existing passes keep their codes, but are no longer updated.
         */
        delete: operations["delete_wallets_google"];
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/webhooks": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** List webhooks */
        get: operations["get_webhooks"];
        put?: never;
        /**
         * Add a webhook
         * @description From now on, each change of these types is posted to the URL as a `Change`, signed as Standard Webhooks describes. Besides `keys` you need the scope `read` or `sell`.
         */
        post: operations["post_webhooks"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/webhooks/{webhook}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get a webhook */
        get: operations["get_webhooks_webhook"];
        put?: never;
        post?: never;
        /** Delete a webhook */
        delete: operations["delete_webhooks_webhook"];
        options?: never;
        head?: never;
        /**
         * Change a webhook
         * @description Whatever is waiting for it is tried again at once.
         */
        patch: operations["patch_webhooks_webhook"];
        trace?: never;
    };
    "/api/v1/webhooks/{webhook}/deliveries": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * List a webhook's deliveries
         * @description The newest first. Of those that succeeded the last 1,000 are kept, the others for 31 days.
         */
        get: operations["get_webhooks_webhook_deliveries"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/webhooks/{webhook}/deliveries/{change}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the body of a delivery */
        get: operations["get_webhooks_webhook_deliveries_change"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/webhooks/{webhook}/resend": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Send deliveries again */
        post: operations["post_webhooks_webhook_resend"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/webhooks/{webhook}/secret": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Give a webhook a new secret
         * @description For 24 hours requests carry two signatures, one for each secret.
         */
        post: operations["post_webhooks_webhook_secret"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/webhooks/{webhook}/test": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Test a webhook
         * @description Sends it a change of the type `webhook.test`, once. The outcome is among its deliveries.
         */
        post: operations["post_webhooks_webhook_test"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/api/v1/withdrawal-links": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Request withdrawal links by e-mail
         * @description Sends links for the gift voucher orders of this address that are still in their withdrawal period. The response does not reveal whether there are any. Up to three e-mails an hour are sent to an address.
         */
        post: operations["post_withdrawal-links"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/docs": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Read the API documentation */
        get: operations["get_docs"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/docs.js": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the script of the documentation page */
        get: operations["get_docs_js"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/events/{event}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Open an event's page
         * @description For public events, with schema.org data. The event's `path` is the canonical address, which has the title before the ID. The ID alone works too.
         */
        get: operations["get_page_events_event"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/healthz": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Check whether the process is running */
        get: operations["get_healthz"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/images/{file}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Download an image
         * @description File names come from an image's `files`. Anyone who knows one can download the file, even before the event is published; names cannot be guessed. With `-X-Y` before `.jpg`, the image is cropped to 1.91:1 for link previews, keeping the point at X and Y per cent in view. With `.webp` instead of `.jpg` you get a smaller WebP, or the JPEG if the node is too busy to convert it. With `-64.png`, `-180.png` or `-512.png` you get a square icon.
         */
        get: operations["get_images_file"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/metrics": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get metrics for Prometheus */
        get: operations["get_metrics"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/oauth/authorize": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Ask the user for authorization
         * @description The authorization endpoint of OpenID Connect, opened in a browser: `response_type=code` with PKCE (`S256`).
         */
        get: operations["get_oauth_authorize"];
        put?: never;
        /**
         * Submit the user's decision
         * @description Sent by the page that `GET` returns, from the same site and with the session cookie. Without `decision`, this is an authorization request sent as a form, and works like `GET`.
         */
        post: operations["post_oauth_authorize"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/oauth/introspect": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /** Check a token */
        post: operations["post_oauth_introspect"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/oauth/logout": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Sign the user out */
        get: operations["get_oauth_logout"];
        put?: never;
        /** Sign the user out with a form */
        post: operations["post_oauth_logout"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/oauth/revoke": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Revoke a token
         * @description For a user's refresh token or access token, revokes all tokens from the same sign-in. Tokens that a client got for itself cannot be revoked; they expire within ten minutes.
         */
        post: operations["post_oauth_revoke"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/oauth/token": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        get?: never;
        put?: never;
        /**
         * Get tokens
         * @description As in RFC 6749: for an authorization code with its PKCE verifier, for a refresh token, or for the client itself. Each refresh token can be used once. In case the response was lost, using it again within a minute returns the same tokens. Using an older one revokes all tokens from that sign-in.
         */
        post: operations["post_oauth_token"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/oauth/userinfo": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Get the user's claims
         * @description Needs an access token with the scope `openid`. The scopes `profile` and `email` add more claims.
         */
        get: operations["get_oauth_userinfo"];
        put?: never;
        /**
         * Get the user's claims with a form
         * @description Like `GET`, but the access token can be in the form instead of a header (RFC 6750, section 2.2).
         */
        post: operations["post_oauth_userinfo"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/problems/{code}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Read what a problem code means */
        get: operations["get_problems_code"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/readyz": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Check whether the node is ready for traffic */
        get: operations["get_readyz"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/sitemap.xml": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the sitemap of all listed events */
        get: operations["get_sitemap_xml"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/style.css": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /** Get the style sheet of plain pages */
        get: operations["get_style_css"];
        put?: never;
        post?: never;
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
    "/unsubscribe/{token}": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        /**
         * Open the unsubscribe page
         * @description Changes nothing by itself, because mail scanners open links.
         */
        get: operations["get_unsubscribe_token"];
        put?: never;
        /**
         * Unsubscribe with one click
         * @description For mail programs (RFC 8058): the header `List-Unsubscribe` contains this address.
         */
        post: operations["post_unsubscribe_token"];
        delete?: never;
        options?: never;
        head?: never;
        patch?: never;
        trace?: never;
    };
}
export type webhooks = Record<string, never>;
export interface components {
    schemas: {
        /** @description The account of the user who is signed in. */
        Account: {
            created_at: components["schemas"]["Time"];
            email: string;
            id: string;
            name: string;
            /** @description Whether the user is an operator of the cluster. */
            operator: boolean;
            organizations: components["schemas"]["Membership"][];
            /** @description Devices that can sign in without a password. */
            passkeys: components["schemas"]["Passkey"][];
            second_factor?: components["schemas"]["SecondFactor"] | null;
            /** @description Whether the user must set up a second factor before doing anything else. */
            second_factor_needed: boolean;
        };
        AccountData: {
            account: components["schemas"]["Account"];
            /** @description Applications with access to the account. */
            grants: components["schemas"]["Grant"][];
            /** @description E-mails sent in the last 30 days. */
            letters: components["schemas"]["LetterJson"][];
            /** @description Orders with the account or its e-mail address, newest first. */
            orders: components["schemas"]["Order"][];
            /** @description Phone numbers that get text messages about the orders. */
            phones: string[];
            sessions: components["schemas"]["Session"][];
        };
        AccountPatch: {
            name: string;
        };
        AccountingSettings: {
            datev: components["schemas"]["DatevSettings"];
            /**
             * Format: int32
             * @description The rate in basis points at which new gift vouchers are taxed when sold; `null` to tax them when spent.
             */
            gift_tax_rate?: number | null;
            /** @description The time zone in which months begin and end. By default that of the first showtime. */
            time_zone: string;
        };
        AddBody: {
            /**
             * @description Host and port where the node listens for other nodes.
             * @example 10.0.0.4:7001
             */
            address: string;
        };
        /** @description A local time that does not exist or occurs twice because clocks change. */
        AdjustedTime: {
            local_starts_at: string;
            /** @description The local time that was requested. */
            wall_time: string;
            /** @description `skipped` (the clocks jump over the time, so it is moved), `left_out` (they jump over it, and nothing is created) or `repeated` (the time occurs twice, and the first is used). */
            why: string;
        };
        Answer: {
            answer: string;
            /**
             * Format: int32
             * @description Number of the ticket it is for, starting at 0; absent for questions asked once per order.
             */
            ticket?: number | null;
        };
        /**
         * @description How a question is answered: with any `text`, one of its `choices`, or `yes` or `no`.
         * @enum {string}
         */
        AnswerKind: "text" | "choice" | "yes_no";
        ApiKey: {
            created_at?: components["schemas"]["Time"] | null;
            /** @description Whether the key no longer works: `expires_at` has passed, or the cluster secret that it came from was replaced. */
            expired?: boolean;
            expires_at?: components["schemas"]["Time"] | null;
            id: string;
            last_used_at?: components["schemas"]["Time"] | null;
            name: string;
            organization: string;
            /** @description Start of the secret, to recognize the key. Only `usk_` once the cluster secret that it came from is removed. */
            prefix: string;
            scopes: components["schemas"]["Scope"][];
            /** @description Send it as `Authorization: Bearer …`. Only returned when the key is created. */
            secret?: string | null;
        };
        AppleLogEntries: {
            logs: string[];
        };
        ApplePushToken: {
            pushToken: string;
        };
        AppleSerialNumbers: {
            lastUpdated: string;
            serialNumbers: string[];
        };
        AppleWalletCredentials: {
            /** @description The Pass Type ID certificate, in PEM. */
            certificate: string;
            /** @description Apple's WWDR certificate that issued the Pass Type ID certificate, in PEM. */
            intermediate: string;
            /** @description The private key of the Pass Type ID certificate, in PEM and without a password. */
            private_key: string;
        };
        AppliedShowtimeChange: {
            pending?: components["schemas"]["PendingChange"] | null;
        };
        Archive: {
            /**
             * Format: int64
             * @description The checks that this node has finished since its start.
             */
            checks_finished: number;
            files: number;
            /** @description The progress of the latest check, which also reads the pictures. */
            files_read: number;
            given_up: components["schemas"]["ArchiveGap"][];
            /** @description Those of them of which every node has said that it has no sound copy. */
            lost: components["schemas"]["LostArchiveFile"][];
            /**
             * Format: int64
             * @description How many files this node lacks and could not fetch.
             */
            missing: number;
            orders: number;
        };
        ArchiveCheck: {
            /**
             * Format: int64
             * @description The check is done when `checks_finished` of the same node has reached this.
             */
            number: number;
        };
        /** @description The contents of a file of the archive that is lost. */
        ArchiveGap: {
            /** @description When the orders were placed, or the records written. Others of that time may be in other files. */
            from: components["schemas"]["Time"];
            /** @description `orders`, `audit` or `changes`. */
            kind: string;
            /**
             * Format: int32
             * @description Of all organizations.
             */
            orders: number;
            to: components["schemas"]["Time"];
        };
        ArchiveGaps: {
            items: components["schemas"]["ArchiveGap"][];
        };
        AreaAvailability: {
            /** Format: int32 */
            free: number;
            id: string;
        };
        /** @description Places in an area. */
        AreaBody: {
            area: string;
            quantity: number;
        };
        /** @description Tickets of one type in an area. Repeat the area for other types. */
        AreaTicketsBody: {
            area: string;
            quantity: number;
            /** @description By default the tier's first type that is not hidden, is not for companions and has no quota. */
            ticket_type?: string | null;
        };
        AskQueueLink: {
            /** Format: email */
            email: string;
            /** @description A BCP 47 language tag. */
            language?: string | null;
        };
        AskSaleAlert: {
            /**
             * Format: email
             * @description Optional when signed in: by default the account's address.
             */
            email?: string | null;
            /** @description Language of the e-mail (BCP 47): English, German or Turkish. */
            language?: string | null;
        };
        /** @description A question as it was when the order was placed, with its answers. */
        Asked: {
            /** @description The answers that were given; a ticket without an answer has no item. */
            answers: components["schemas"]["Answer"][];
            event: string;
            question: components["schemas"]["Question"];
        };
        Attendance: {
            /**
             * Format: int32
             * @description Tickets that were admitted at least once.
             */
            came: number;
            /** @description By gate, busiest first, up to 100. */
            gates: components["schemas"]["GateAttendance"][];
            /**
             * Format: int32
             * @description Tickets whose holders are inside now.
             */
            inside: number;
            /** Format: int32 */
            tickets: number;
            tiers: components["schemas"]["TierAttendance"][];
        };
        /** @description Who gets the message: choose at most one; by default everybody. */
        Audience: {
            /** @description Only holders of tickets that were not scanned yet. */
            not_scanned?: boolean;
            /** @description Only ticket holders in this section (ID or name). */
            section?: string | null;
            /** @description Only ticket holders in this price tier (ID or name). */
            tier?: string | null;
        };
        /** @description Ticket holders with an e-mail address, each counted once. */
        AudienceCounts: {
            /**
             * Format: int32
             * @description The number of people with a ticket that has not been scanned yet.
             */
            not_scanned: number;
            /** Format: int32 */
            people: number;
            /** @description Sections with ticket holders. */
            sections: components["schemas"]["AudiencePart"][];
            /** @description Price tiers with ticket holders. */
            tiers: components["schemas"]["AudiencePart"][];
        };
        AudiencePart: {
            id: string;
            name: string;
            /** Format: int32 */
            people: number;
        };
        /** @description An absent value was empty. Long texts and personal data have neither value. */
        AuditChange: {
            after?: components["schemas"]["AuditValue"] | null;
            before?: components["schemas"]["AuditValue"] | null;
            /**
             * @example starts_at
             * @example price
             */
            field: string;
            /** @description What the field belongs to, such as a price's tier and ticket type. */
            of?: string | null;
        };
        AuditPerformance: {
            starts_at: components["schemas"]["Time"];
            zone: string;
        };
        AuditValue: {
            text: string;
        } | {
            /** @description A state, a role, `on` or `off`. */
            keyword: string;
        } | {
            /** Format: int64 */
            number: number;
        } | {
            /** Format: int64 */
            seconds: number;
        } | {
            time: components["schemas"]["Time"];
        } | {
            money: components["schemas"]["Money"];
        };
        /** @description The parameters of the authorization request, and the user's decision. */
        AuthorizeForm: {
            client_id: string;
            code_challenge: string;
            code_challenge_method: string;
            /** @description `allow`; anything else denies access. Only the consent page sends this field. */
            decision: string;
            nonce?: string | null;
            redirect_uri: string;
            response_type: string;
            scope: string;
            state?: string | null;
        };
        Availability: {
            areas: components["schemas"]["AreaAvailability"][];
            /**
             * Format: int64
             * @description Increases when a backup is restored.
             */
            epoch: number;
            /** Format: int64 */
            index: number;
            places: components["schemas"]["PlaceCounts"];
            sections: components["schemas"]["SectionAvailability"][];
            tiers: components["schemas"]["TierAvailability"][];
            waitlist: components["schemas"]["WaitlistSummary"];
        };
        /** @enum {string} */
        BackupCondition: "off" | "paused" | "unknown" | "failing" | "starting" | "behind" | "ok";
        BackupSetUp: {
            /** Format: int32 */
            keep_days: number;
            /** @description Whether the bucket keeps what is deleted as old versions, so that it needs a lifecycle rule that expires them. */
            keeps_deleted_objects: boolean;
            /** @description Keep it away from the cluster's machines. Nothing can be restored without it. */
            recovery_key: string;
            target: components["schemas"]["BackupTarget"];
        };
        BackupSettingsBody: {
            /**
             * Format: int32
             * @description Any moment of this many days can be restored. By default as before, or 35.
             */
            keep_days?: number | null;
            /** @description The key of a backup that is already in this place. By default the cluster keeps its key, or gets a new one. */
            recovery_key?: string | null;
            /** @description Kept if it is left out and `access_key_id` is the same as before. */
            secret_access_key?: string | null;
            target: components["schemas"]["BackupTarget"];
        };
        BackupStatus: {
            /**
             * Format: int64
             * @description Everything older than this can be restored. Null while the backup cannot be restored.
             */
            behind_seconds?: number | null;
            condition: components["schemas"]["BackupCondition"];
            /** @description Why shipping or pruning fails now. */
            error?: string | null;
            /** @description The cluster's history, as `usher backup list` names it. */
            history?: string | null;
            /** Format: int32 */
            keep_days?: number | null;
            /**
             * Format: int64
             * @description How many lost sales of all organizations wait for a decision.
             */
            lost_sales: number;
            /** @description Those of them whose places Usher cannot block, because it does not know them or their seating plan. */
            lost_sales_unblocked: number;
            replaced?: components["schemas"]["Successor"] | null;
            restore?: components["schemas"]["LastRestore"] | null;
            /**
             * Format: int64
             * @description The last log index that has been shipped.
             */
            shipped_index?: number | null;
            snapshot_at?: components["schemas"]["Time"] | null;
            target?: components["schemas"]["BackupTarget"] | null;
            verification?: components["schemas"]["BackupVerification"] | null;
        };
        /** @description Where the backup is kept. */
        BackupTarget: {
            access_key_id?: string | null;
            /** @description The base URL of an S3-compatible service. By default that of Amazon S3 in the region. */
            endpoint?: string | null;
            /**
             * @description `s3://BUCKET`, `s3://BUCKET/FOLDER`, or the absolute path of a folder that all nodes have mounted.
             * @example s3://theatre-backups/usher
             */
            location: string;
            /** @description By default the one in an endpoint of Amazon S3, or else `us-east-1`. */
            region?: string | null;
            /** @description Whether the service wants the bucket's name in the host name instead of the path. */
            virtual_host?: boolean;
        };
        BackupVerification: {
            at: components["schemas"]["Time"];
            /** @description The first thing that is wrong; null if the backup is sound. */
            problem?: string | null;
        };
        BankAccount: {
            /** @description May be empty. */
            bic: string;
            currency: string;
            /**
             * Format: int32
             * @description Days to pay: 1 to 60.
             */
            days: number;
            /**
             * Format: int32
             * @description Days that seats are kept after the payment deadline: up to 14. This period and `days` must both end before the showtime.
             */
            grace_days: number;
            holder: string;
            iban: string;
            /** @description Whether buyers can pay by transfer. */
            offered: boolean;
            /**
             * Format: int32
             * @description The percentage of a showtime's places that orders awaiting a transfer may take.
             */
            share: number;
        };
        BankAnswerBody: {
            answer: components["schemas"]["BankCreditAnswer"];
        };
        BankColumn: {
            /** @description Empty if the file has no header. */
            name: string;
            role: components["schemas"]["BankColumnRole"];
            samples: string[];
        };
        BankColumnMapping: {
            /** @description From `columns` in a preview. */
            fingerprint: string;
            /** @description The role of each column from left to right. An empty list removes the mapping. */
            roles: components["schemas"]["BankColumnRole"][];
        };
        /** @enum {string} */
        BankColumnRole: "unused" | "date" | "value_date" | "amount" | "credit" | "debit" | "batch_item_amount" | "direction" | "balance" | "currency" | "payer" | "iban" | "text" | "transaction_type" | "status" | "bank_reference";
        BankColumns: {
            columns: components["schemas"]["BankColumn"][];
            /** @description The same for all files with this header. */
            fingerprint: string;
            /** @description Whether the organization has saved a mapping for this header. */
            saved: boolean;
        };
        BankCorrectionBody: {
            /** @description The credit's `correction.action`. */
            action: components["schemas"]["BankCreditAction"];
            reason: string;
        };
        BankCredit: {
            amount: components["schemas"]["Money"];
            /** @description The booking date, such as `2026-03-31`. */
            booked: string;
            /** @description Whether staff recorded the credit and it has not appeared in a bank statement yet. */
            by_hand: boolean;
            correction?: components["schemas"]["BankCreditCorrection"] | null;
            doubt?: components["schemas"]["BankCreditDoubt"] | null;
            iban: string;
            id: string;
            orders: components["schemas"]["BankCreditOrder"][];
            /** @description The payer's name. Like `iban` and `text`, it is cleared after 180 days. */
            payer: string;
            payout?: components["schemas"]["BankCreditPayout"] | null;
            question?: components["schemas"]["BankCreditQuestion"] | null;
            /** @description The part of the amount that has not been used for an order. It is kept until a further payment arrives, or has to be returned. */
            rest: components["schemas"]["Money"];
            reverses?: components["schemas"]["BankCreditReversed"] | null;
            state: components["schemas"]["BankCreditState"];
            /** @description Orders that an `unmatched` credit may be meant for. */
            suggestions?: components["schemas"]["BankCreditSuggestion"][];
            text: string;
            /** @description Whether staff typed the amount and nobody has checked it. Until then, the buyer is not told about an excess. */
            unconfirmed: boolean;
            why?: components["schemas"]["BankCreditReason"] | null;
        };
        /** @enum {string} */
        BankCreditAction: "reverse" | "unassign" | "undo_return" | "undo_ignore" | "undo_same";
        /** @enum {string} */
        BankCreditAnswer: "same" | "another" | "part" | "amount_is_right";
        BankCreditBody: {
            /**
             * Format: int64
             * @description In minor units.
             */
            amount: number;
            order: string;
        };
        /** @description The correction that takes back the last thing done with a credit. */
        BankCreditCorrection: {
            action: components["schemas"]["BankCreditAction"];
            /** @description The amount of the reversing entry; 0 if the ledger does not change. */
            amount: components["schemas"]["Money"];
            effects: components["schemas"]["BankCreditEffect"][];
        };
        /**
         * @description Why a line paid no order by itself.
         * @enum {string}
         */
        BankCreditDoubt: "reversal" | "reversed" | "returned" | "uneven_batch" | "batch_sum";
        /** @description What a correction would do to an order. */
        BankCreditEffect: {
            booking_reference: string;
            buyer: string;
            /** @description Whether tickets or a gift voucher were issued. They stay valid. */
            issued: boolean;
            order: string;
            /** @description What the order would then have to pay. */
            unpaid: components["schemas"]["Money"];
        };
        BankCreditOrder: {
            booking_reference: string;
            buyer: string;
            id: string;
        };
        /** @description The payout of the payment provider that a credit is. */
        BankCreditPayout: {
            amount: components["schemas"]["Money"];
            /** @description When the provider created the payout. */
            at: components["schemas"]["Time"];
            /** @description The provider's id of the payout. */
            reference: string;
        };
        /** @description The earlier record that a credit may repeat. */
        BankCreditQuestion: {
            amount: components["schemas"]["Money"];
            /** @description The answers that can be given. */
            answers: components["schemas"]["BankCreditAnswer"][];
            booked: string;
            by_hand: boolean;
            iban: string;
            /** @description The orders that the earlier record paid. */
            orders: components["schemas"]["BankCreditOrder"][];
            payer: string;
            text: string;
        };
        /** @enum {string} */
        BankCreditReason: "late" | "cancelled" | "too_much";
        BankCreditReversed: {
            booked: string;
            id: string;
            orders: components["schemas"]["BankCreditOrder"][];
        };
        /** @enum {string} */
        BankCreditState: "unmatched" | "ignored" | "paid" | "short" | "to_return" | "returned" | "uncertain" | "repeated" | "reversed";
        BankCreditSuggestion: {
            booking_reference: string;
            buyer: string;
            /** @description The number of the order's invoice, if the credit's text names it. */
            invoice?: string | null;
            /** @description Whether the order is paid or cancelled, so that the money would have to be sent back. */
            nothing_due?: boolean;
            order: string;
            /** @description Whether staff recorded a transfer of this amount for the order. Assigning the credit then confirms that record, and the money counts once. */
            recorded: boolean;
        };
        /** @description Exactly one of these fields must be given. */
        BankDecisionBody: {
            /** @description Marks the credit as unrelated to tickets. */
            ignore?: boolean | null;
            /** @description Assigns the credit, or its unused part, to this order. */
            order?: string | null;
            /** @description Records that the unused part has been returned to the payer. */
            returned?: boolean | null;
        };
        /** @enum {string} */
        BankFormat: "camt" | "csv" | "mt940";
        BankImport: {
            /** @description The number of credits in the file: the sum of `known`, `paid`, `short`, `to_return`, `payouts` and `unmatched`. */
            credits: number;
            /** @description The number of debits. These are skipped, as are `pending` entries. */
            debits: number;
            format: components["schemas"]["BankFormat"];
            /**
             * Format: int32
             * @description Credits that had already been imported or recorded.
             */
            known: number;
            /** Format: int32 */
            paid: number;
            /**
             * Format: int32
             * @description Payouts of the payment provider.
             */
            payouts: number;
            pending: number;
            /** Format: int32 */
            short: number;
            /** Format: int32 */
            to_return: number;
            /**
             * Format: int32
             * @description How many of the `unmatched` credits may repeat an earlier one, and wait for an answer.
             */
            uncertain: number;
            /** Format: int32 */
            unmatched: number;
            /** @description The first 100 entries that could not be read. */
            unreadable: components["schemas"]["BankUnreadable"][];
            unreadable_count: number;
            warning_count: number;
            /** @description The first 1,000 other things that were left out or assumed, skipped lines last. */
            warnings: components["schemas"]["BankWarning"][];
        };
        /** @enum {string} */
        BankLineOutcome: "uncertain" | "to_return" | "short" | "unmatched" | "paid" | "payout" | "known";
        BankPreview: {
            columns?: components["schemas"]["BankColumns"] | null;
            /** @description Up to 2,000 credits, those that need attention first. */
            lines: components["schemas"]["BankPreviewLine"][];
            /** @description Why a table cannot be read with these columns. */
            refusal?: string | null;
            summary?: components["schemas"]["BankImport"] | null;
        };
        BankPreviewLine: {
            amount: components["schemas"]["Money"];
            booked: string;
            doubt?: components["schemas"]["BankCreditDoubt"] | null;
            line: number;
            orders: components["schemas"]["BankCreditOrder"][];
            outcome: components["schemas"]["BankLineOutcome"];
            payer: string;
            /** @description Orders that an `unmatched` line may be meant for. */
            suggestions?: components["schemas"]["BankCreditSuggestion"][];
            text: string;
        };
        BankUnreadable: {
            line: number;
            why: string;
        };
        /** @description Something in the file that was left out or assumed. */
        BankWarning: {
            kind: components["schemas"]["BankWarningKind"];
            /** @description One English sentence. */
            message: string;
            /** @description The number of the line or column, counted from 1. */
            number?: number | null;
            /** @description The start of the line, the name of the column or file, or the value in question. */
            text: string;
        };
        /** @enum {string} */
        BankWarningKind: "title_line" | "balance_line" | "header_line" | "note_line" | "duplicate_line" | "unused_column" | "guessed_column" | "unsigned_amounts" | "skipped_file" | "debits_by_balance" | "ambiguous_dates" | "unknown_status" | "other_account" | "doubtful_line" | "unlikely_date";
        /** @description Lets Usher choose the best seats. */
        BestBody: {
            /**
             * Format: int32
             * @description How many of the seats must be wheelchair spaces.
             */
            accessible?: number;
            /**
             * Format: int32
             * @description Optional if `ticket_types` is given.
             */
            quantity?: number | null;
            /** @description Only in this section (ID or name). */
            section?: string | null;
            /** @description The ticket types of the seats; their total must equal `quantity`. */
            ticket_types?: components["schemas"]["TypeBody"][];
            /** @description Only in this price tier. */
            tier?: string | null;
        };
        /** @description Places that were taken off sale. */
        Block: {
            areas?: components["schemas"]["AreaBody"][];
            created_at: components["schemas"]["Time"];
            id: string;
            places: components["schemas"]["BlockedSeat"][];
            reason: string;
            showtime: string;
        };
        BlockBody: {
            areas?: components["schemas"]["AreaBody"][];
            places?: string[];
            reason?: string;
        };
        BlockEffect: {
            /**
             * Format: int32
             * @description How many places would be blocked or released. Only in a preview.
             */
            changes?: number | null;
            /**
             * Format: int32
             * @description How many of the seats and areas this showtime's plan does not have.
             */
            missing: number;
            showtime: string;
            /** @description Seats that are not blocked, because they are held or sold. */
            taken: components["schemas"]["BlockedSeat"][];
            /** @description Places that are not blocked, because their area has too few left. */
            taken_areas: components["schemas"]["AreaBody"][];
        };
        BlockEffects: {
            showtimes: components["schemas"]["BlockEffect"][];
        };
        BlockedSeat: {
            id: string;
            label: string;
        };
        /** @enum {string} */
        BookingKind: "order" | "reservation";
        BookingSinceMerge: {
            booking_reference?: string | null;
            email: string;
            id: string;
            kind: components["schemas"]["BookingKind"];
            made_at: components["schemas"]["Time"];
            /** @description Who has it afterwards. */
            owner: components["schemas"]["MergeSide"];
            /** @description What `correct_contacts` gives it; may be empty. */
            right_email: string;
            right_phone: string;
            starts_at?: components["schemas"]["Time"] | null;
            /** @description Of its first showtime; empty for the purchase of a gift voucher. */
            title: string;
            total: components["schemas"]["Money"];
            /** @description Whether it has the other person's name, e-mail address or phone number. */
            wrong_contact: boolean;
            zone?: string | null;
        };
        /**
         * @description How a sale at the box office is paid.
         * @enum {string}
         */
        BoxOfficeKind: "cash" | "comp";
        /** @description An organization's public profile. */
        Brand: {
            /** @description Main colour of buttons, `#rrggbb`; pages adjust its brightness to keep it readable. */
            accent?: string | null;
            /** @description The e-mail address for buyers' questions. */
            email?: string;
            icon?: components["schemas"]["EventImage"] | null;
            id: string;
            /** @description Shown on every page for buyers. */
            links?: components["schemas"]["BrandLink"][];
            logo?: components["schemas"]["EventImage"] | null;
            name: string;
            /** @description The box office's number for buyers. Without it, pages and e-mails show the seller's. */
            phone?: string;
            poster?: components["schemas"]["EventImage"] | null;
            seller?: components["schemas"]["Seller"] | null;
            /** @description Whether the gift voucher shop is open. Read only. */
            sells_gifts?: boolean | null;
            /** @description Whether a package is on sale or soon will be. Read only. */
            sells_packages?: boolean | null;
            texts?: components["schemas"]["Texts"];
            /** @description For up to five languages, such as `de`, up to 300 texts with their translations: the names and descriptions of ticket types, the names of price tiers and fees, and the labels of links. */
            translations?: {
                [key: string]: {
                    [key: string]: string;
                };
            };
            /** @description The wallets that the organization's tickets can be added to. Read only. */
            wallets?: components["schemas"]["WalletName"][] | null;
        };
        BrandBody: {
            /** @description Main colour of buttons, `#rrggbb`; pages adjust its brightness to keep it readable. */
            accent?: string | null;
            /** @description The e-mail address for buyers' questions. */
            email?: string;
            icon?: components["schemas"]["EventImage"] | null;
            /** @description Shown on every page for buyers. */
            links?: components["schemas"]["BrandLink"][];
            logo?: components["schemas"]["EventImage"] | null;
            name: string;
            /** @description The box office's number for buyers. Without it, pages and e-mails show the seller's. */
            phone?: string;
            poster?: components["schemas"]["EventImage"] | null;
            seller?: components["schemas"]["Seller"] | null;
            texts?: components["schemas"]["Texts"];
            /** @description For up to five languages, such as `de`, up to 300 texts with their translations: the names and descriptions of ticket types, the names of price tiers and fees, and the labels of links. */
            translations?: {
                [key: string]: {
                    [key: string]: string;
                };
            };
        };
        /** @description A link to another site, such as your own. */
        BrandLink: {
            /** @example Your visit */
            label: string;
            /** @description Begins with `https://` or `http://`. */
            url: string;
        };
        /** @description Members as in `BrandBody`, all optional. */
        BrandPatch: {
            accent?: string | null;
            email?: string;
            icon?: components["schemas"]["EventImage"] | null;
            links?: components["schemas"]["BrandLink"][];
            logo?: components["schemas"]["EventImage"] | null;
            name?: string;
            phone?: string;
            poster?: components["schemas"]["EventImage"] | null;
            seller?: components["schemas"]["Seller"] | null;
            texts?: components["schemas"]["Texts"];
            translations?: {
                [key: string]: {
                    [key: string]: string;
                };
            };
        };
        Briefing: {
            /** @description Plain text; empty if there is no briefing. */
            text: string;
        };
        BulkBlockBody: {
            /** @description How many places are to be blocked for this reason in all, or how many are released. */
            areas?: components["schemas"]["AreaBody"][];
            /** @description Instead of places, areas and a reason: all blocks of this showtime, with the places sold from them. */
            copy_of?: string | null;
            places?: string[];
            reason?: string;
            /** @description Puts the places back on sale where they are blocked for this reason. */
            release?: boolean;
            showtimes: string[];
        };
        /** @description Vouchers that only differ in their codes. */
        BulkBody: {
            count: number;
            /**
             * @description Start of all codes, followed by a hyphen.
             * @example PRESS
             */
            prefix?: string;
            /** @description The vouchers' settings, without `code`. */
            voucher: components["schemas"]["VoucherBody"];
        };
        Buyer: {
            /** @description Required unless sold at the box office. */
            email?: string;
            /** @description BCP 47 language tag. */
            language?: string | null;
            /** @description Required unless sold at the box office. */
            name?: string;
            phone?: string | null;
        };
        /** @description Omitted fields do not change. */
        BuyerChange: {
            /** @description Staff only. */
            email?: string | null;
            /** @description BCP 47 language tag; null removes it. */
            language?: string | null;
            name?: string | null;
            /** @description Null removes the phone number. Text messages follow the number, and stop if it is removed or incomplete. */
            phone?: string | null;
        };
        /** @description Until the deadline, buyers can exchange their tickets without a fee, or have them refunded in full or as credit. */
        BuyerChoice: {
            default: components["schemas"]["ChoiceDefault"];
            /** @description Between an hour and 365 days ahead. */
            until: components["schemas"]["Time"];
        };
        CancelBody: {
            /** @default  */
            reason: string;
        };
        /**
         * @description What becomes of the tickets of cancelled showtimes. Anything but `later` needs the scope `sell`.
         * @enum {string}
         */
        CancellationRefunds: "later" | "full" | "without_fees";
        CapacityBody: {
            /** @description The new number of places in each of these areas. */
            areas: components["schemas"]["AreaBody"][];
        };
        Category: {
            category: string;
            /** @description The number of events in this category that you can list. */
            events: number;
        };
        CategorySummary: {
            name: string;
            /** Format: int32 */
            places: number;
        };
        /** @enum {string} */
        CertificateState: "off" | "waiting" | "valid" | "failing";
        Change: {
            data: components["schemas"]["ChangeData"];
            /** @description Identifies the change. It is the same in the feed, in webhooks and in repeated deliveries. */
            id: string;
            /**
             * Format: int64
             * @description The log index of the change. Several changes can share one.
             */
            index: number;
            /** @description ID of the changed object; for a scan, the ID of its ticket. */
            object: string;
            organization: string;
            /** @description ID of the order, event or waitlist entry that the object belongs to. */
            subject: string;
            timestamp: components["schemas"]["Time"];
            /**
             * @description What happened. More types may be added.
             * @example webhook.test
             * @example order.placed
             * @example order.paid
             * @example order.refunded
             * @example order.cancelled
             * @example order.failed
             * @example order.changed
             * @example order.deleted
             * @example ticket.issued
             * @example ticket.changed
             * @example ticket.voided
             * @example refund.created
             * @example refund.changed
             * @example refund.completed
             * @example refund.failed
             * @example scan.recorded
             * @example event.created
             * @example event.changed
             * @example event.deleted
             * @example showtime.created
             * @example showtime.changed
             * @example showtime.cancelled
             * @example showtime.deleted
             * @example waitlist.joined
             * @example waitlist.offered
             * @example waitlist.changed
             * @example waitlist.deleted
             * @example customer.created
             * @example customer.changed
             * @example customer.merged
             * @example customer.deleted
             * @example order.exchanged
             */
            type: string;
        };
        ChangeCustomers: {
            by_email: number;
            pending_orders: number;
            /** @description One for each currency. */
            refunds: components["schemas"]["ChangeRefunds"][];
            reservations: number;
            /** @description Up to 2,000 of those that have a name or a phone number. Without a mail server, the other buyers follow. */
            to_phone: components["schemas"]["CustomerToPhone"][];
            /** @description Orders and reservations without an e-mail address. */
            without_email: number;
        };
        /** @description The object as it was after the change, but with its current personal data. A scan comes with its ticket. Empty for a deletion, or if something that the object refers to has since been deleted. */
        ChangeData: {
            customer?: components["schemas"]["CustomerRecord"] | null;
            event?: components["schemas"]["Event"] | null;
            order?: components["schemas"]["Order"] | null;
            refund?: components["schemas"]["Refund"] | null;
            scan?: components["schemas"]["RecordedScan"] | null;
            showtime?: components["schemas"]["Showtime"] | null;
            ticket?: components["schemas"]["Ticket"] | null;
            waitlist_entry?: components["schemas"]["WaitlistEntry"] | null;
        };
        ChangeEmail: {
            html: string;
            subject: string;
            text: string;
            to: string;
        };
        ChangePreview: {
            customers?: components["schemas"]["ChangeCustomers"] | null;
            email?: components["schemas"]["ChangeEmail"] | null;
            fingerprint: string;
            has_mail_server: boolean;
            /** @description In the order of the request. */
            showtimes: components["schemas"]["ChangePreviewRow"][];
        };
        ChangePreviewRow: {
            /** @description Empty if it would stay as it is. */
            changes: components["schemas"]["AuditChange"][];
            /** @description Whether it can be undone for ten minutes. */
            delayed: boolean;
            id: string;
            included: boolean;
            /** Format: int32 */
            places_after: number;
            /** Format: int32 */
            places_before: number;
            refusal?: components["schemas"]["ChangeRefusal"] | null;
            /** Format: int32 */
            sold: number;
            starts_at: components["schemas"]["Time"];
            title: string;
            warnings: components["schemas"]["ChangeWarning"][];
            zone: string;
        };
        ChangeRefunds: {
            /** @description The part for orders that were paid online, which goes back by itself. */
            online: components["schemas"]["Money"];
            total: components["schemas"]["Money"];
            /** @description The part that only reduces unpaid invoices. The rest is paid out by staff, or goes back to gift vouchers. */
            unpaid: components["schemas"]["Money"];
        };
        ChangeRefusal: {
            detail: string;
            /** @description As in a problem, or `places-in-use` if the plan would remove held, sold or blocked places or change their price. */
            reason?: string | null;
        };
        ChangeSnapshot: {
            /** @description Where to start reading the feed once you have all pages. */
            after: string;
            /** @description Events, then showtimes, orders with their tickets and refunds, and waitlist entries. */
            items: components["schemas"]["ChangeData"][];
            next_cursor?: string | null;
        };
        ChangeSubscription: {
            subscribed: boolean;
        };
        ChangeWarning: {
            /** @enum {string} */
            kind: "own_prices";
        } | {
            /** @enum {string} */
            kind: "clash";
            starts_at: components["schemas"]["Time"];
            title: string;
        } | {
            /** Format: int32 */
            count: number;
            /** @enum {string} */
            kind: "fewer_places";
        } | {
            /** Format: int32 */
            count: number;
            /** @enum {string} */
            kind: "moved_seats";
        } | {
            /** Format: int32 */
            count: number;
            /** @enum {string} */
            kind: "unpriced_places";
        } | {
            /** @enum {string} */
            kind: "other_venue";
        } | {
            /** @enum {string} */
            kind: "in_the_past";
        };
        Changes: {
            /** @description Oldest first. */
            items: components["schemas"]["Change"][];
            /** @description Whether more changes are available right away. */
            more: boolean;
            /** @description Send this as `after` in the next request, even if there were no items. */
            next: string;
        };
        /**
         * @description What buyers get who have not chosen. `keep` is for a postponed showtime, whose tickets then stay valid.
         * @enum {string}
         */
        ChoiceDefault: "refund" | "credit" | "keep";
        /**
         * RegisteredClient
         * @description An OAuth client: an application that acts for users or for itself.
         */
        Client: {
            confidential: boolean;
            created_at: components["schemas"]["Time"];
            id: string;
            /** @description Where users can be redirected after signing out. Must match exactly. */
            logout_uris?: string[];
            name: string;
            organization: string;
            /** @description Where users can be redirected after authorisation. Must match exactly; https, http to localhost, or an app's own URL scheme. */
            redirect_uris?: string[];
            /** @description What the client may do for itself, or for users who have these scopes. You can only give scopes that you have. */
            scopes?: components["schemas"]["Scope"][];
            /** @description The `client_secret`. Only returned when the client is created. */
            secret?: string | null;
            /** @description Whether the secret no longer works, because the cluster secret was rotated. */
            secret_expired?: boolean;
            secret_expires_at?: components["schemas"]["Time"] | null;
        };
        ClientBody: {
            /** @description Where users can be redirected after signing out. Must match exactly. */
            logout_uris?: string[];
            name: string;
            /** @description Where users can be redirected after authorisation. Must match exactly; https, http to localhost, or an app's own URL scheme. */
            redirect_uris?: string[];
            /** @description What the client may do for itself, or for users who have these scopes. You can only give scopes that you have. */
            scopes?: components["schemas"]["Scope"][];
        };
        /** @description Members as in `ClientBody`, all optional. */
        ClientPatch: {
            logout_uris?: string[];
            name?: string;
            redirect_uris?: string[];
            scopes?: components["schemas"]["Scope"][];
        };
        Closing: {
            at: components["schemas"]["Time"];
            by: string;
            card_reason?: string | null;
            /** Format: int64 */
            cash: number;
            counted: components["schemas"]["Counted"][];
            /**
             * Format: int64
             * @description Counted cash minus expected cash.
             */
            difference: number;
            /** @description As it is printed. After a restore it starts with a series, because `number` may repeat a lost one. */
            full_number: string;
            /** Format: int64 */
            index: number;
            /**
             * Format: int32
             * @description Consecutive within the organization, without gaps.
             */
            number: number;
            reason: string;
            /** Format: int64 */
            stays: number;
            /** Format: int64 */
            terminal?: number | null;
        };
        ClosingBody: {
            /** @description Why `terminal` differs from the card payments. The difference is posted with or without a reason. */
            card_reason?: string | null;
            counted: components["schemas"]["Counted"][];
            /**
             * Format: int64
             * @description The `expected_cash` that you saw. The request fails with 409 if the till's value has changed since.
             */
            expected?: number | null;
            /** @description Required if the counted cash differs from the expected cash. */
            reason?: string;
            /**
             * Format: int64
             * @description The cash that stays in the till as the next float.
             */
            stays?: number;
            /**
             * Format: int64
             * @description The card terminal's own total.
             */
            terminal?: number | null;
        };
        Cluster: {
            /**
             * Format: int64
             * @description Log index of this node's state.
             */
            applied: number;
            /**
             * Format: int64
             * @description Last log index that this node knows to be committed.
             */
            committed: number;
            /** @description The active health conditions. Missing if the node runs an older version. */
            conditions?: components["schemas"]["HealthCondition"][];
            /** Format: int64 */
            epoch: number;
            figures: components["schemas"]["ClusterFigures"];
            id: string;
            /** @description ID of the leader, as far as this node knows. */
            leader?: string | null;
            nodes: components["schemas"]["ClusterNode"][];
            /** Format: int64 */
            term: number;
            this_node: components["schemas"]["ThisNode"];
            time?: components["schemas"]["ClusterTimeCheck"] | null;
        };
        ClusterCertificate: {
            domain?: string | null;
            /** @description Why the latest order has failed, usually in the certificate authority's words. */
            error?: string | null;
            expires_at?: components["schemas"]["Time"] | null;
            /** @description What to do about `error`. */
            remedy?: string | null;
            state: components["schemas"]["CertificateState"];
        };
        /** @description Totals over all organizations, up to half a second old. */
        ClusterFigures: {
            at: components["schemas"]["Time"];
            /**
             * Format: int64
             * @description Holds that are active, including reservations.
             */
            holds: number;
            letters: components["schemas"]["LetterFigures"];
            /** Format: int64 */
            orders: number;
            payments: components["schemas"]["PaymentFigures"];
            queues: components["schemas"]["QueueFigures"];
            seats: components["schemas"]["SeatFigures"];
        };
        ClusterHealth: {
            /** @description The addresses that conditions are e-mailed to. */
            alert_recipients: string[];
            /** @description The most urgent first. Empty if all is well. */
            conditions: components["schemas"]["HealthCondition"][];
            /** @description Whether a mail server is configured. Without one, nobody is told. */
            has_mail_server: boolean;
            nodes: components["schemas"]["NodeHealth"][];
        };
        ClusterKeyBody: {
            name: string;
            /** @description The organization that the key acts for; by default the first. */
            organization?: string | null;
        };
        /** @description A member of the cluster. Node IDs are strings because they exceed what some languages can store in a number. */
        ClusterNode: {
            /** @description Host and port for other nodes. */
            address: string;
            /** @description Why the node cannot take part in the cluster, if it refuses other nodes for that reason. */
            damaged?: string | null;
            id: string;
            /**
             * Format: int64
             * @description How many log entries the node is behind the leader; null if unknown.
             */
            lag?: number | null;
            /**
             * Format: int64
             * @description Last log index that matches the leader's log; null if unknown.
             */
            matched?: number | null;
            /** @description Base URL for clients. */
            public_url: string;
            /** @description `leader`, `follower` or `learner`. */
            role: string;
            says?: components["schemas"]["ThisNode"] | null;
            voter: boolean;
        };
        /** @description How cluster time compares with the clocks of the voting nodes. */
        ClusterTimeCheck: {
            /**
             * Format: int64
             * @description How far cluster time has to move to agree with the clocks; negative is back. Null if `right` or `undecided`.
             */
            change_ms?: number | null;
            clocks: components["schemas"]["NodeClock"][];
            cluster_time: components["schemas"]["Time"];
            /** @description `right`; `behind` (it catches up by itself); `leap` (days behind, so the clocks are not taken on trust); `ahead`; or `undecided` (no majority of the clocks agrees). */
            condition: string;
            /** @description What to do; null if nothing is wrong. */
            remedy?: string | null;
            /** @description The condition in a sentence. */
            summary: string;
        };
        /** @description Counted over all organizations. */
        ClusterTimeEffects: {
            /** @description On-sale alerts that are sent or dropped. */
            alerts_due: number;
            /** @description Closed months that are not over yet. They stay closed, and new entries count in the first open month. */
            closed_months_ahead: number;
            /** @description Holds and card payments that keep the time they have left. */
            deadlines_moved: number;
            /** @description Invoices and credit notes that keep a date in the future. */
            invoices_ahead: number;
            /** @description Ledger entries that keep a date in the future. */
            postings_ahead: number;
            /** @description Reservations that end for good. */
            reservations_ending: number;
            /** @description Showtimes whose sales end. */
            sales_ending: number;
            /** @description Orders whose time to pay by bank transfer ends. */
            transfers_lapsing: number;
            /** @description People on the waitlists of showtimes whose sales end. */
            waitlist_entries_ending: number;
        };
        ClusterTimePreview: {
            effects?: components["schemas"]["ClusterTimeEffects"] | null;
            time: components["schemas"]["ClusterTimeCheck"];
        };
        CodeBody: {
            /** @example SUMMER-26 */
            code: string;
        };
        /**
         * @description The kind of a health condition. Nodes send it to each other, and skip the kinds that they do not know.
         * @enum {string}
         */
        ConditionKind: "no_majority" | "node_damaged" | "node_down" | "node_not_ready" | "cluster_replaced" | "sales_closed" | "cluster_time_wrong" | "payments_refused" | "payments_failing" | "mail_paused" | "disk_nearly_full" | "archive_lost" | "backup_unusable" | "backup_behind" | "backup_damaged" | "lost_sales" | "backup_off" | "two_nodes" | "node_drained" | "archive_incomplete" | "disk_low" | "certificate_failing" | "certificate_expires" | "clock_wrong" | "sms_paused" | "single_node";
        Confirmation: {
            /** @description For the header `X-Confirmation`. Valid in this session for five minutes. */
            token: string;
        };
        ConfirmationBody: {
            password: string;
        };
        /** @description How a person is notified in addition to e-mail. */
        Contact: {
            /** @description The number of browsers that show notifications. */
            browsers: number;
            /** @description Phone number for text messages. */
            phone?: string | null;
        };
        /** @description Send exactly one of the fields. */
        ContactPatch: {
            /** @description Send text messages to this number. Without a country code, the venue's country is assumed. An empty string stops text messages. A number that has replied STOP is tried again. */
            phone?: string | null;
            subscribe?: components["schemas"]["PushSubscription"] | null;
            /** @description The `endpoint` of a browser that should no longer show notifications. */
            unsubscribe?: string | null;
        };
        /** @description Notes or coins of one denomination. */
        Counted: {
            /** Format: int32 */
            count: number;
            /** Format: int64 */
            value: number;
        };
        /** @description Credit that an order of the other person has spent since the merge. */
        CreditSpentSinceMerge: {
            amount: components["schemas"]["Money"];
            booking_reference: string;
            order: string;
            /** @description Whose credit it was. */
            owner: components["schemas"]["MergeSide"];
        };
        CurrentTill: {
            /** @description The cash rounding step of each currency whose step is not 1. */
            cash_steps: {
                [key: string]: number;
            };
            last?: components["schemas"]["Till"] | null;
            till?: components["schemas"]["Till"] | null;
        };
        Customer: components["schemas"]["CustomerRecord"] & {
            next_visit?: components["schemas"]["Visit"] | null;
            totals: components["schemas"]["CustomerTotals"];
        };
        CustomerCounts: {
            customers: number;
            /** @description How many of them have each tag, for the first 1,000 tags. */
            tags: {
                [key: string]: number;
            };
        };
        /** @description A gift voucher that was issued for one of the customer's refunds. Its code pays like that of any other. */
        CustomerCredit: {
            /** @description What can be spent now. */
            balance: components["schemas"]["Money"];
            code: string;
            id: string;
        };
        CustomerCreditUse: {
            /** @description Negative if the credit became less. */
            amount: components["schemas"]["Money"];
            at: components["schemas"]["Time"];
            booking_reference?: string | null;
            /** @description Whether the order is not this customer's. */
            by_other: boolean;
            gift_voucher: string;
            /** @description `refund`, `spent`, `charged_back`, `restored` (after a merge was undone), `voided` or `reversed`. */
            kind: string;
            order?: string | null;
        };
        CustomerDetails: {
            /** @default  */
            access_needs: string;
            /**
             * @description The main address first. Each belongs to only one customer.
             * @default []
             */
            emails: string[];
            /**
             * @description A school or a company, not a person.
             * @default false
             */
            institution: boolean;
            /**
             * @description Required without an e-mail address.
             * @default
             */
            name: string;
            /** @default  */
            notes: string;
            /** @default  */
            phone: string;
            /** @default  */
            postal_address: string;
            /** @default [] */
            tags: string[];
        };
        CustomerImport: {
            /** @description Up to 500, or 20,000 for a preview. */
            customers: components["schemas"]["ImportedCustomer"][];
            preview?: boolean;
        };
        /** @description Numbers of customers, by the answer that counts after the import. */
        CustomerImportConsents: {
            channel: components["schemas"]["MarketingChannel"];
            granted: number;
            /** @description Those for whom a row has a consent that does not count, because they have refused or unsubscribed. */
            overruled: number;
            refused: number;
        };
        /** @enum {string} */
        CustomerImportOutcome: "created" | "completed" | "unchanged" | "refused";
        CustomerImportResult: {
            /** @description For each channel, about the customers of the rows that were not refused. */
            consents: components["schemas"]["CustomerImportConsents"][];
            /** @description In the order of the request. */
            rows: components["schemas"]["CustomerImportRow"][];
        };
        CustomerImportRow: {
            /** @description Absent in a preview. */
            customer?: string | null;
            /** @description Why the row was refused. */
            detail?: string | null;
            outcome: components["schemas"]["CustomerImportOutcome"];
            /** @description The same for programs: a reason such as `email-of-other-customer`, or a field such as `/emails/0`. */
            reason?: string | null;
        };
        CustomerProfile: components["schemas"]["Customer"] & {
            /** @description Oldest first, with those of merged records. */
            consent_history: components["schemas"]["MarketingConsent"][];
            /** @description The gift vouchers that make up the credit. Empty without the scope `sell`. */
            credit: components["schemas"]["CustomerCredit"][];
            /** @description The last 200 changes to the credit, newest first. */
            credit_history: components["schemas"]["CustomerCreditUse"][];
            /** @description Newest first. */
            merge_history: components["schemas"]["MergeStep"][];
            /** @description The records that are part of this customer. Those with its ID as `merged_into` can be separated again. */
            merged: components["schemas"]["CustomerRecord"][];
            /** @description The next 100, with reservations. */
            next_visits: components["schemas"]["Visit"][];
            /** @description The last 100, latest first. All orders are at `/api/v1/orders?customer=`. */
            past_visits: components["schemas"]["Visit"][];
            usual_seats?: components["schemas"]["UsualSeats"] | null;
        };
        CustomerRecord: {
            /** @default  */
            access_needs: string;
            /** @description The answer that counts, for each channel that the customer was asked about. */
            consents: components["schemas"]["MarketingConsent"][];
            created_at: components["schemas"]["Time"];
            /**
             * @description The main address first. Each belongs to only one customer.
             * @default []
             */
            emails: string[];
            /** @description Addresses that were taken off the record, and that no customer has now. Not in the change feed. */
            former_emails?: string[];
            id: string;
            /**
             * @description A school or a company, not a person.
             * @default false
             */
            institution: boolean;
            merged_at?: components["schemas"]["Time"] | null;
            merged_into?: string | null;
            /**
             * @description Required without an e-mail address.
             * @default
             */
            name: string;
            /** @default  */
            notes: string;
            /** @default  */
            phone: string;
            /** @default  */
            postal_address: string;
            /** @default [] */
            tags: string[];
        };
        CustomerSettings: {
            /**
             * @description Whether the checkout has an unticked box for marketing e-mails.
             * @default false
             */
            asks_for_consent: boolean;
            /**
             * @description Whether a tick there counts only once a link in an e-mail has been followed.
             * @default false
             */
            double_opt_in: boolean;
            /**
             * @description Up to 100 filters by name, each as the query string of `GET /api/v1/customers`. Null removes one.
             * @default {}
             */
            segments: {
                [key: string]: string | null;
            };
        };
        CustomerShowtime: {
            event: string;
            postponed: boolean;
            showtime: string;
            starts_at: components["schemas"]["Time"];
            title: string;
            zone: string;
        };
        CustomerToPhone: {
            email?: string | null;
            name: string;
            phone?: string | null;
        };
        /** @description Amounts are listed for each currency, unless they are zero. */
        CustomerTotals: {
            credit: components["schemas"]["Money"][];
            /** @description Credit that cannot be spent while a payment is disputed. */
            credit_withheld: components["schemas"]["Money"][];
            last_visit_at?: components["schemas"]["Time"] | null;
            orders: number;
            /** @description Refunds that have not reached the customer yet. */
            owed: components["schemas"]["Money"][];
            /** @description On orders of the last twelve months, less refunds. */
            spent: components["schemas"]["Money"][];
            /** @description Unpaid invoices, awaited bank transfers, and money that went back twice and has not been written off. */
            unpaid: components["schemas"]["Money"][];
            /** @description The showtimes that the customer came to. */
            visits: number;
        };
        Customers: {
            items: components["schemas"]["Customer"][];
            /** @description True while orders from before the upgrade are being linked, so that customers and orders may be missing. */
            linking: boolean;
            next_cursor?: string | null;
        };
        /** @enum {string} */
        DatevChart: "skr03" | "skr04";
        DatevSettings: {
            /**
             * Format: int32
             * @description The digits in an account number, from 4 to 8.
             */
            account_length: number;
            /** @description The account numbers that differ from `standard_accounts`. */
            accounts: {
                [key: string]: number;
            };
            /**
             * Format: int32
             * @description The tax adviser's number (Beraternummer).
             */
            adviser?: number | null;
            chart: components["schemas"]["DatevChart"];
            /**
             * Format: int32
             * @description The client number (Mandantennummer).
             */
            client?: number | null;
            /**
             * Format: int32
             * @description The month in which the financial year begins, from 1 to 12.
             */
            first_month: number;
            /** @description The chart's number for each account. Ignored in a request. */
            standard_accounts?: {
                [key: string]: number;
            };
        };
        /** @description An entry of the audit log. */
        Deed: {
            /**
             * @description What was done
             * @enum {string}
             */
            action: "organization_created" | "key_created" | "key_revoked" | "venue_created" | "venue_changed" | "venue_deleted" | "plan_imported" | "event_created" | "event_changed" | "event_deleted" | "showtimes_created" | "showtime_changed" | "showtime_cancelled" | "places_blocked" | "places_unblocked" | "image_added" | "vouchers_created" | "voucher_changed" | "voucher_deleted" | "order_sold" | "order_given" | "order_changed" | "order_cancelled" | "order_refunded" | "showtime_refunded" | "ticket_transferred" | "task_retried" | "task_resolved" | "ticket_key_changed" | "member_invited" | "invitation_revoked" | "member_joined" | "member_changed" | "member_removed" | "ownership_transferred" | "signed_in" | "signed_out" | "password_set" | "account_changed" | "account_deleted" | "second_factor_set" | "second_factor_removed" | "operator_added" | "operator_removed" | "signing_key_added" | "client_created" | "client_changed" | "client_deleted" | "program_allowed" | "program_ended" | "token_reused" | "password_guessed" | "code_guessed" | "node_added" | "node_removed" | "node_promoted" | "leader_moved" | "backup_taken" | "organization_changed" | "tickets_moved" | "tickets_sent" | "letter_retried" | "passkey_added" | "passkey_removed" | "node_drained" | "node_resumed" | "order_placed" | "hold_extended" | "hold_released" | "waitlist_changed" | "seats_offered" | "waitlist_entry_removed" | "template_used" | "template_reset" | "quiet_hours_changed" | "waitlist_invited" | "message_sent" | "message_stopped" | "messages_changed" | "buyer_erased" | "retention_changed" | "orders_imported" | "imported_tickets_sent" | "showtime_deleted" | "plan_deleted" | "example_made" | "example_removed" | "hold_overridden" | "seats_reserved" | "refund_paid_out" | "invoice_paid" | "tickets_reissued" | "till_opened" | "cash_moved" | "till_closed" | "gift_sold" | "invoice_issued" | "invoice_settings_changed" | "report_schedule_changed" | "bank_account_changed" | "bank_statement_imported" | "bank_credit_decided" | "gift_shop_changed" | "payment_keys_saved" | "payment_mode_changed" | "queue_changed" | "webhook_created" | "webhook_changed" | "webhook_deleted" | "sites_changed" | "wallet_saved" | "wallet_removed" | "gift_blocked" | "gift_unblocked" | "gift_replaced" | "gift_voided" | "other_register_on" | "other_register_off" | "posting_reversed" | "payment_method_changed" | "accounting_settings_changed" | "month_closed" | "bank_credit_corrected" | "bank_columns_changed" | "operator_invited" | "time_set_forward" | "time_set_back" | "backup_set_up" | "backup_turned_off" | "backup_restored" | "sales_opened" | "set_aside_sent" | "join_token_used" | "mail_server_set" | "mail_server_turned_off" | "hold_changed" | "cluster_replaced" | "lost_sale_restored" | "lost_sale_refunded" | "lost_sale_dismissed" | "lost_sale_reopened" | "promoter_link_created" | "promoter_link_revoked" | "showtime_change_undone" | "showtime_change_completed" | "customer_created" | "customer_changed" | "customers_merged" | "customers_unmerged" | "customer_erased" | "customers_imported" | "customer_settings_changed" | "tickets_exchanged" | "ticket_returned" | "ticket_taken_back" | "choice_offered" | "archive_given_up" | "customers_exported" | "organization_exported" | "package_created" | "package_changed" | "package_deleted" | "season_ticket_ended" | "season_ticket_reinstated" | "card_replaced" | "transfer_undone";
            /** @description ID of a user, API key or client; or `node`. */
            actor: string;
            /** @description The actor's current name; null if the actor no longer exists. */
            actor_name?: string | null;
            address?: string | null;
            at: components["schemas"]["Time"];
            /** @description The fields that were changed. They are not part of the hash. */
            changes?: components["schemas"]["AuditChange"][];
            /**
             * Format: int32
             * @description Number of objects, if there were several.
             */
            count: number;
            /** @description SHA-256 hash of this entry as it is now. */
            hash: string;
            /** @description Name of the object at that time, or a member's new role. */
            name: string;
            /** Format: int64 */
            number: number;
            object: string;
            /** @description The current name of a user, the booking reference of an order, or the number of a ticket. */
            object_name?: string | null;
            performance?: components["schemas"]["AuditPerformance"] | null;
            /** @description SHA-256 hash of the previous entry when this one was written. */
            previous: string;
            request_id?: string | null;
        };
        DeleteBody: {
            password: string;
        };
        Delivery: {
            settled_at?: components["schemas"]["Time"] | null;
            /** @description `waiting` (not sent yet; without a mail server, it can be read in the outbox), `sent`, or `failed`. */
            state: string;
            /** @description Why the message could not be sent, or why sending is paused while it waits. */
            why?: string | null;
        };
        DeliveryAttempt: {
            at: components["schemas"]["Time"];
            /** Format: int32 */
            duration_ms: number;
            /** @description Why there was no response. */
            error?: string | null;
            /**
             * Format: int32
             * @description The HTTP status of the response.
             */
            status?: number | null;
        };
        DescriptionBody: {
            /** @description In Markdown. */
            text: string;
        };
        DescriptionPreview: {
            html: string;
        };
        /** @description Amounts are in minor units, and negative in a refund. */
        DeskReceipt: {
            at: components["schemas"]["Time"];
            booking_reference?: string | null;
            clerk?: string | null;
            currency: string;
            /** @description The desk of the till that it counted in. */
            desk?: string | null;
            fees_waived?: boolean;
            kind: components["schemas"]["DeskReceiptKind"];
            /** @description Tickets and fees. Receipts for gift vouchers and invoice payments have none. */
            lines: components["schemas"]["DeskReceiptLine"][];
            /** @description The number of its entry in the journal. */
            number: string;
            order?: string | null;
            /** @description What has already been taken off the lines of the tickets that were sold, and why. */
            reductions?: components["schemas"]["Reduction"][];
            /** Format: int64 */
            rounding: number;
            seller: components["schemas"]["DeskReceiptSeller"];
            taxes: components["schemas"]["TaxSum"][];
            /** @description How it was paid, after all corrections. */
            tenders: components["schemas"]["SignedTender"][];
            /**
             * Format: int64
             * @description Before cash rounding.
             */
            total: number;
        };
        /** @enum {string} */
        DeskReceiptKind: "sale" | "invoice_payment" | "refund" | "gift_voucher_sale" | "gift_voucher_refund" | "exchange";
        DeskReceiptLine: {
            fee: boolean;
            /** Format: int64 */
            gross: number;
            /** @description The names of the tier and the ticket type; empty for fees per order. */
            kind: string;
            /** Format: int64 */
            quantity: number;
            /**
             * Format: int32
             * @description The tax rate, in basis points.
             */
            rate: number;
            starts_at: components["schemas"]["Time"];
            /** @description The event's title. */
            title: string;
            zone: string;
        };
        /** @description From the invoice settings; without them, only the organization's name. */
        DeskReceiptSeller: {
            address: string;
            name: string;
            tax_id: string;
        };
        DeskReceipts: {
            /** @description Oldest first. */
            items: components["schemas"]["DeskReceipt"][];
        };
        DeskSettings: {
            /** @description Whether payments on site are taken at another cash register. The desk then has no tills and takes no cash, cards or gift vouchers. It records the method `register` instead, with the receipt number as its reference. */
            other_register: boolean;
            /** @description Whether the organization has a venue in Germany or Austria, where most need a certified register. */
            other_register_proposed: boolean;
        };
        DeskSettingsBody: {
            other_register: boolean;
        };
        /** @description Digest of the state at a log index: the same on all nodes. */
        Digest: {
            digest: string;
            /** Format: int64 */
            index: number;
        };
        /** @description Exactly one of `basis_points`, `amount` and `fixed_price`. */
        Discount: {
            amount?: components["schemas"]["Money"] | null;
            /**
             * Format: int32
             * @description Percentage off the price, in hundredths of a per cent, rounded half up.
             * @example 1000
             */
            basis_points?: number | null;
            fixed_price?: components["schemas"]["Money"] | null;
            per?: components["schemas"]["Per"];
        };
        Dispute: {
            amount: components["schemas"]["Money"];
            opened_at: components["schemas"]["Time"];
            /** @description Stripe's code for the reason, such as `fraudulent`. */
            reason: string;
            /** @description Stripe's ID of the dispute. */
            reference: string;
            respond_by?: components["schemas"]["Time"] | null;
            /** @description `needs_response`, `under_review`, `won`, `lost`, or `closed` (without a chargeback). */
            state: string;
        };
        DisputedOrder: {
            disputes: components["schemas"]["Dispute"][];
            order: string;
            repaid_twice?: components["schemas"]["Money"] | null;
        };
        DoorCard: {
            /** Format: int32 */
            generation: number;
            season_ticket: string;
        };
        DoorList: {
            /** @description Get the next page with `?cursor=`; null on the last page. */
            next_cursor?: string | null;
            tickets: components["schemas"]["DoorTicket"][];
        };
        DoorTicket: {
            /** @description `wheelchair`, `companion`, `restricted_view` or `aisle`. */
            attributes?: string[];
            /** @description Whether the ticket has been admitted, even if its holder has left since. */
            came?: boolean;
            card?: components["schemas"]["DoorCard"] | null;
            /** Format: int32 */
            generation: number;
            inside: boolean;
            /** @description Section, row and number, or the name of the area. */
            label: string;
            /** @description With `names`: the ticket's holder, or else its buyer. */
            name?: string | null;
            /** @description The number printed on the ticket. */
            number: string;
            /** @description For a ticket sold in another ticket system: the first 16 bytes, in hexadecimal, of the SHA-256 hash of the organization's ID, a newline and the old code (without spaces, in lower case, and without leading zeros if it is a number). */
            old_code?: string | null;
            /** @description With `slots`: the ticket's own showtime. */
            showtime?: string | null;
            ticket: string;
            ticket_type_name: string;
            /** @description With `names`: whether the ticket was passed on to that person. */
            transferred?: boolean | null;
        };
        DrainingBody: {
            draining: boolean;
        };
        Duplicate: {
            customer: components["schemas"]["Customer"];
            other: components["schemas"]["Customer"];
            reason: components["schemas"]["DuplicateReason"];
        };
        /** @enum {string} */
        DuplicateReason: "phone" | "name_and_postal_address" | "name_and_similar_email" | "name";
        Duplicates: {
            /** @description Whether others follow once these have been merged or dismissed. */
            more: boolean;
            /** @description At most 100. */
            pairs: components["schemas"]["Duplicate"][];
        };
        /** @description A price that is valid until a certain time. */
        EarlyPrice: {
            price: components["schemas"]["Money"];
            until: components["schemas"]["Time"];
        };
        Erasure: {
            /** @description The customer's credit. Its codes stay valid. */
            credit?: components["schemas"]["Money"][];
            /** @description The customer that is erased, with its merged records. */
            customer?: string | null;
            /** @description All addresses that are erased, also the customer's former ones. */
            emails: string[];
            erased: boolean;
            /** @description The number of this buyer's orders. */
            orders: number;
            /** @description Refunds that have not reached the buyer yet, for each currency. Nobody can tell whose they are afterwards. */
            owed: components["schemas"]["Money"][];
            /** @description The number of the buyer's tickets for future showtimes. These tickets stay valid, but their holders can no longer be notified of changes. */
            tickets_to_come: number;
            /** @description What the buyer has still to pay on invoice, for each currency. */
            unpaid: components["schemas"]["Money"][];
        };
        ErasureBody: {
            /** @description Instead of `email`. */
            customer?: string | null;
            /** Format: email */
            email?: string | null;
            /** @description Only show what would be erased. */
            preview?: boolean;
        };
        Evening: {
            attributes?: string[];
            card_admits: boolean;
            event: string;
            exchanged_from?: components["schemas"]["ExchangedFrom"] | null;
            holder?: components["schemas"]["Holder"] | null;
            label: string;
            /** @description Whether the place is not the season ticket's own. */
            other_seat: boolean;
            /** @description The date's share, and what an exchange has added for a dearer seat. */
            paid: components["schemas"]["Money"];
            showtime: string;
            starts_at: components["schemas"]["Time"];
            status: components["schemas"]["EveningStatus"];
            /** @description After an exchange, the new one. */
            ticket: string;
            title: string;
            venue_name: string;
            zone: string;
        };
        /** @enum {string} */
        EveningStatus: "upcoming" | "used" | "past" | "passed_on" | "returned" | "resold" | "refunded" | "cancelled" | "postponed";
        Event: {
            /** @description Step-free access, hearing loops, surtitles and so on. */
            accessibility?: string;
            /**
             * Format: int32
             * @description Minimum age in years.
             */
            age_limit?: number | null;
            /** @description The kind of event, such as `theatre`; converted to lower case. */
            category?: string;
            created_at: components["schemas"]["Time"];
            /** @description The full description, in Markdown. */
            description?: string;
            /** @description With `html=true`: the description as HTML. */
            description_html?: string | null;
            /** @description Up to five translations of the description, by language, such as `de`. */
            descriptions?: {
                [key: string]: string;
            };
            /** @description With `html=true`: its translations as HTML. */
            descriptions_html?: {
                [key: string]: string;
            };
            exchanges?: components["schemas"]["ExchangeRule"] | null;
            id: string;
            /** @description The most important image first. */
            images?: components["schemas"]["EventImage"][];
            /**
             * Format: int32
             * @description The number of intervals; 0 tells buyers that there is none.
             */
            intervals?: number | null;
            /** @description Languages of the performance, as BCP 47 tags. */
            languages?: string[];
            organization: string;
            /** @description The path of the event's page. It changes with the title, and earlier paths redirect to it. */
            path: string;
            /** @description Questions for buyers, in this order. Orders keep the questions they were placed with. */
            questions?: components["schemas"]["Question"][];
            refunds?: components["schemas"]["RefundRule"] | null;
            /** @description Whether buyers can return a ticket for resale once its price tier is sold out. */
            resale?: boolean;
            /** @description Whether a returned place is sold only for what its seller gets back, or at the full price if that is lower. */
            resale_same_price?: boolean;
            state?: components["schemas"]["EventState"];
            /** @description Up to five translations of the summary, by language, such as `de`. */
            summaries?: {
                [key: string]: string;
            };
            /** @description A one-sentence summary. */
            summary?: string;
            tags?: string[];
            /** @description Whether the showtimes are entry slots, as in a museum. Slots do not clash, and one door serves all of a day. */
            timed_entry?: boolean;
            title: string;
            visibility?: components["schemas"]["Visibility"];
        };
        EventBody: {
            /** @description Step-free access, hearing loops, surtitles and so on. */
            accessibility?: string;
            /**
             * Format: int32
             * @description Minimum age in years.
             */
            age_limit?: number | null;
            /** @description The kind of event, such as `theatre`; converted to lower case. */
            category?: string;
            /** @description The full description, in Markdown. */
            description?: string;
            /** @description Up to five translations of the description, by language, such as `de`. */
            descriptions?: {
                [key: string]: string;
            };
            exchanges?: components["schemas"]["ExchangeRule"] | null;
            /** @description The most important image first. */
            images?: components["schemas"]["EventImage"][];
            /**
             * Format: int32
             * @description The number of intervals; 0 tells buyers that there is none.
             */
            intervals?: number | null;
            /** @description Languages of the performance, as BCP 47 tags. */
            languages?: string[];
            /** @description Questions for buyers, in this order. Orders keep the questions they were placed with. */
            questions?: components["schemas"]["Question"][];
            refunds?: components["schemas"]["RefundRule"] | null;
            /** @description Whether buyers can return a ticket for resale once its price tier is sold out. */
            resale?: boolean;
            /** @description Whether a returned place is sold only for what its seller gets back, or at the full price if that is lower. */
            resale_same_price?: boolean;
            state?: components["schemas"]["EventState"];
            /** @description Up to five translations of the summary, by language, such as `de`. */
            summaries?: {
                [key: string]: string;
            };
            /** @description A one-sentence summary. */
            summary?: string;
            tags?: string[];
            /** @description Whether the showtimes are entry slots, as in a museum. Slots do not clash, and one door serves all of a day. */
            timed_entry?: boolean;
            title: string;
            visibility?: components["schemas"]["Visibility"];
        };
        EventCheck: {
            /** @description Problems that prevent publication come first. */
            missing: components["schemas"]["Gap"][];
            publishable: boolean;
        };
        EventFigures: {
            at: components["schemas"]["Time"];
            organization_name: string;
            /** @description By their start, without drafts. */
            showtimes: components["schemas"]["ShowtimeFigures"][];
            title: string;
        };
        EventImage: {
            /** @description Text alternative for people who cannot see the image. */
            alt?: string;
            /** @description Average colour, `#rrggbb`. Only in responses. */
            readonly color?: string;
            readonly colors?: components["schemas"]["ImageColors"] | null;
            /** @description Narrowest first. Only in responses. */
            files?: components["schemas"]["FileJson"][];
            readonly focus?: components["schemas"]["Focus"] | null;
            /** @description ID of an uploaded image. */
            image: string;
        };
        /** @description Members as in `EventBody`, all optional. */
        EventPatch: {
            accessibility?: string;
            /** Format: int32 */
            age_limit?: number | null;
            category?: string;
            description?: string;
            descriptions?: {
                [key: string]: string;
            };
            exchanges?: components["schemas"]["ExchangeRule"] | null;
            images?: components["schemas"]["EventImage"][];
            /** Format: int32 */
            intervals?: number | null;
            languages?: string[];
            questions?: components["schemas"]["Question"][];
            refunds?: components["schemas"]["RefundRule"] | null;
            resale?: boolean;
            resale_same_price?: boolean;
            state?: components["schemas"]["EventState"];
            summaries?: {
                [key: string]: string;
            };
            summary?: string;
            tags?: string[];
            timed_entry?: boolean;
            title?: string;
            visibility?: components["schemas"]["Visibility"];
        };
        /**
         * @description `draft` (staff only), `published` (on sale) or `archived` (staff only).
         * @enum {string}
         */
        EventState: "draft" | "published" | "archived";
        /** @description What the example consists of. */
        Example: {
            events: string[];
            /** @description Other events at the example's venue. They stay when the example is removed, and so does the venue. */
            guests: components["schemas"]["ExampleGuest"][];
            /** @description The number of orders for the example's showtimes, including those placed after the example was added. */
            orders: number;
            /** @description Whether the example is being removed. Removal takes a moment, and waits until the payment provider has refunded any online payments. */
            removing: boolean;
            showtimes: number;
            /** @description The number of valid tickets. */
            tickets: number;
            venue: string;
        };
        /** @description What kind of example to add. */
        ExampleBody: {
            /**
             * @description Language of the example's texts: English, German (`de`) or Turkish (`tr`).
             * @example de
             */
            language?: string | null;
            /**
             * @description The IANA time zone of the example's venue.
             * @example Europe/Berlin
             */
            zone: string;
        };
        /** @description The example, if the organization has one. */
        ExampleFound: {
            example?: components["schemas"]["Example"] | null;
        };
        /** @description An event at the example's venue that is not part of the example. */
        ExampleGuest: {
            id: string;
            title: string;
        };
        Exchange: components["schemas"]["ExchangeAmounts"] & {
            at: components["schemas"]["Time"];
            id: string;
            new_tickets: string[];
            /** @description The old tickets. */
            tickets: string[];
        };
        ExchangeAllowance: {
            fee: components["schemas"]["Money"];
            /**
             * Format: int32
             * @description The first so many have no fee.
             */
            free: number;
            /** Format: int32 */
            max: number;
            /** Format: int64 */
            until_minutes_before_start: number;
            used: number;
        };
        ExchangeAmounts: {
            /** @description `new_value` + `fee` + `kept` − `old_value`. Negative if money goes back. */
            difference: components["schemas"]["Money"];
            fee: components["schemas"]["Money"];
            /** @description The part of a lower price that the organization keeps. */
            kept: components["schemas"]["Money"];
            new_value: components["schemas"]["Money"];
            old_value: components["schemas"]["Money"];
        };
        ExchangeBody: {
            /** @description Staff only: ignore the limits for each buyer and each order. */
            beyond_limit?: boolean;
            /**
             * Format: int64
             * @description In minor units. The exchange is refused if the difference is another.
             */
            expected_difference?: number | null;
            /**
             * Format: int64
             * @description Staff only: in minor units, with tax. By default there is none.
             */
            fee?: number | null;
            /** @description The new places. Buyers need as many as they give back. */
            holds?: string[];
            lower_price?: components["schemas"]["LowerPrice"] | null;
            payment?: components["schemas"]["PaymentBody"] | null;
            /** @description Tickets that keep their place and only change their type. They need no hold. */
            ticket_types?: components["schemas"]["TicketTypeChange"][];
            /** @description The old tickets. */
            tickets?: string[];
            /** @description Staff only: the new tickets cost no more than the old ones. */
            waive_difference?: boolean;
        };
        /** @description For staff, `fee` and `lower_price` are what the event's rule would ask of the buyer. */
        ExchangeOption: {
            any_event: boolean;
            fee: components["schemas"]["Money"];
            lower_price: components["schemas"]["LowerPrice"];
            until?: components["schemas"]["Time"] | null;
        };
        /** @description The latest exchange, if its difference is paid through the provider and it has not been completed. */
        ExchangePayment: {
            id: string;
            items: components["schemas"]["OrderItem"][];
            payment: components["schemas"]["OrderPayment"];
            refunded?: components["schemas"]["Money"] | null;
            /** @description `pending`, `failed` or `cancelled`. */
            state: string;
            /** @description The old tickets, which are not affected yet. */
            tickets: string[];
        };
        ExchangePreview: components["schemas"]["ExchangeAmounts"] & {
            /** @description How `new_value` is made up. */
            receipt: components["schemas"]["Receipt"];
            returned?: components["schemas"]["ExchangeReturn"] | null;
        };
        ExchangeProposal: {
            /** @description `same_seats`, `other_seats`, `choose` (places are free, but none like the old), `sold_out` or `not_on_sale`. */
            availability: string;
            /** @description Whether the tickets are for this showtime now. */
            current: boolean;
            difference?: components["schemas"]["Money"] | null;
            hold?: components["schemas"]["ProposedHold"] | null;
            labels?: string[];
            showtime: string;
            starts_at: components["schemas"]["Time"];
            /** @description The free wheelchair spaces at any price; absent unless one of the tickets is for such a space. */
            wheelchair_spaces?: number | null;
            zone: string;
        };
        /** @description Where a refund or the lower price of an exchange goes. */
        ExchangeReturn: {
            /** @description What a refund that a restore has lost had already paid. It is not paid again. */
            already_paid: components["schemas"]["Money"];
            /** @description Set off against an unpaid invoice or a chargeback. */
            deducted: components["schemas"]["Money"];
            to_card: components["schemas"]["Money"];
            to_gift_vouchers: components["schemas"]["Money"];
            to_pay_out: components["schemas"]["Money"];
        };
        /** @description When buyers can exchange their tickets without asking staff. */
        ExchangeRule: {
            /** @description Whether the new tickets may be for another of the organization's events. */
            any_event?: boolean;
            /**
             * Format: int64
             * @description For each exchange, in minor units, with tax.
             */
            fee?: number;
            /** @description The first so many have no fee. */
            free?: number;
            lower_price?: components["schemas"]["LowerPrice"];
            /** @description The most exchanges of one order. */
            max?: number;
            /** Format: int32 */
            until_minutes_before_start: number;
        };
        ExchangedFrom: {
            showtime: string;
            starts_at: components["schemas"]["Time"];
            title: string;
        };
        ExportProgress: {
            /**
             * Format: int64
             * @description Steps of about equal length, out of `total`.
             */
            done: number;
            /** @description Why the export broke off. */
            failure?: string | null;
            running: boolean;
            /** Format: int64 */
            total: number;
        };
        /** @description Another showtime of the event that people on the waitlist can be, or have been, invited to. */
        ExtraDate: {
            /** Format: int32 */
            free: number;
            /** @description Whether invitations are being sent now. */
            inviting: boolean;
            latest?: components["schemas"]["Time"] | null;
            on_sale_from?: components["schemas"]["Time"] | null;
            /**
             * Format: int32
             * @description The number of people who got an offer.
             */
            people: number;
            showtime: string;
            starts_at: components["schemas"]["Time"];
            /**
             * Format: int32
             * @description The number of tickets that were offered.
             */
            tickets: number;
            until?: components["schemas"]["Time"] | null;
            /** @description IANA time zone. */
            zone: string;
        };
        ExtraDates: {
            items: components["schemas"]["ExtraDate"][];
        };
        /** @description A value, and how many of the matching events have it. */
        FacetValue: {
            /** Format: int32 */
            events: number;
            value: string;
        };
        /** @description Values of the matching events: up to 20 of each kind, most frequent first; for months (`2026-12`, in the showtime's time zone) the 24 earliest. */
        Facets: {
            category: components["schemas"]["FacetValue"][];
            city: components["schemas"]["FacetValue"][];
            language: components["schemas"]["FacetValue"][];
            month: components["schemas"]["FacetValue"][];
            tag: components["schemas"]["FacetValue"][];
        };
        /** @description Either `amount`, or `basis_points` of the price. */
        Fee: {
            amount?: components["schemas"]["Money"] | null;
            /**
             * Format: int32
             * @description Percentage of the discounted price, in hundredths of a per cent, rounded half up.
             * @example 250
             */
            basis_points?: number | null;
            /**
             * @description Shown on receipts; unique in the showtime.
             * @example Booking fee
             */
            name: string;
            per?: components["schemas"]["Per"];
        };
        Figures: {
            /** Format: int64 */
            discounts: number;
            /**
             * Format: int64
             * @description The new tickets and the fees of exchanges, minus their old tickets.
             */
            exchanged: number;
            /**
             * Format: int64
             * @description The new tickets of exchanges. They are not in `tickets`, and the old ones are not in `returned`.
             */
            exchanged_in: number;
            /** Format: int64 */
            exchanged_out: number;
            /** Format: int64 */
            fees: number;
            /**
             * Format: int64
             * @description How many of `tickets` cost nothing.
             */
            free: number;
            /** Format: int64 */
            net: number;
            /** Format: int64 */
            online: number;
            /** Format: int64 */
            refunded: number;
            /**
             * Format: int64
             * @description Tickets refunded.
             */
            returned: number;
            /** Format: int64 */
            sold: number;
            /**
             * Format: int64
             * @description `sold` + `exchanged` − `refunded`. All three count in `online`, `fees`, `discounts`, `tax` and `net` too.
             */
            takings: number;
            /** Format: int64 */
            tax: number;
            /**
             * Format: int64
             * @description Gift vouchers that are taxed when sold: those sold minus those spent. Only with `by=tax`, where `tax` and `net` include them.
             */
            taxed_gift_vouchers: number;
            /** Format: int64 */
            tickets: number;
        };
        FileJson: {
            /** Format: int32 */
            bytes: number;
            /**
             * Format: int32
             * @description In pixels.
             */
            height: number;
            /** @description The file's path, which works on every node. The content never changes. */
            url: string;
            /**
             * Format: int32
             * @description In pixels.
             */
            width: number;
        };
        FindBody: {
            /** Format: email */
            email: string;
        };
        Flow: {
            method: components["schemas"]["Method"];
            /** Format: int64 */
            paid_out: number;
            /** Format: int64 */
            paid_out_count: number;
            /** Format: int64 */
            received: number;
            /** Format: int64 */
            received_count: number;
        };
        /** @description A point in per cent from the left and the top. */
        Focus: {
            x: number;
            y: number;
        };
        FollowBody: {
            /** @description The user's name, for a new account. */
            name?: string | null;
            /** @description For a new account, or to replace the password. At least 10 characters. */
            password?: string | null;
            /** @description The token from the link: `usl_…`. */
            token: string;
        };
        FoundEvent: {
            category: string;
            /**
             * Format: int32
             * @description Metres from `near` to the nearest showtime.
             */
            distance_m?: number | null;
            id: string;
            image?: components["schemas"]["EventImage"] | null;
            languages: string[];
            next_showtime?: components["schemas"]["FoundShowtime"] | null;
            organization: string;
            /** @description The path of the event's page. */
            path: string;
            price_from?: components["schemas"]["Money"] | null;
            /** @description Matching showtimes, earliest first, up to ten. */
            showtimes: components["schemas"]["FoundShowtime"][];
            /** @description Number of matching showtimes, including those not listed in `showtimes`. */
            showtimes_total: number;
            /** @description The matching part of the summary or description, or its beginning. */
            snippet: components["schemas"]["TextPiece"][];
            /** @description The translations of the summary, by language; absent if `snippet` has a match. */
            summaries?: {
                [key: string]: string;
            } | null;
            tags: string[];
            tickets?: components["schemas"]["TicketsLeft"] | null;
            /** @description Whether the showtimes are entry slots. */
            timed_entry?: boolean | null;
            title: components["schemas"]["TextPiece"][];
        };
        FoundShowtime: {
            city: string;
            id: string;
            price_from?: components["schemas"]["Money"] | null;
            starts_at: components["schemas"]["Time"];
            state: components["schemas"]["ShowtimeState"];
            tickets: components["schemas"]["TicketsLeft"];
            venue: string;
            venue_name: string;
            /** @description IANA time zone. */
            zone: string;
        };
        FoundedCluster: {
            cluster: string;
            /** @description Secret of the first API key, which has all scopes. Only returned here. */
            key: string;
            /** @description ID of the first organization. */
            organization: string;
        };
        Gap: {
            /** @description Whether the gap prevents publication; if not, it is only advice. */
            blocks: boolean;
            /** @description One of `title`, `summary`, `description`, `image`, `image-alt`, `category`, `languages`, `accessibility`, `showtimes`, `on-sale`, `over`, `prices`, `unpriced`, `sales-ended`, `address`. */
            code: string;
            detail: string;
            /** @description The ID of the showtime or venue concerned, or a JSON pointer to the image. */
            of?: string | null;
        };
        /** @description People who came in at a gate. Those who left and came back are counted at their latest gate. */
        GateAttendance: {
            /** Format: int32 */
            came: number;
            /** @description Name of the gate; empty if the scans did not name one. */
            gate: string;
            /** Format: int32 */
            inside: number;
        };
        /** @description An area of unnumbered places, such as standing room. */
        GeneratedArea: {
            capacity: number;
            /** @description By default the name of the area. */
            category?: string | null;
            /** @description `#rrggbb`; chosen automatically by default. */
            color?: string | null;
            name: string;
        };
        /** @description A simple hall with the stage at the top. */
        GeneratedPlan: {
            areas?: components["schemas"]["GeneratedArea"][];
            name: string;
            sections?: components["schemas"]["GeneratedRows"][];
        };
        GeneratedRows: {
            /** Format: double */
            aisle_width?: number;
            /** @description Seats, counted from the left, that have an aisle after them. */
            aisles?: number[];
            /** @description Each row gets the category of the first range that includes the row. */
            categories: components["schemas"]["RowsBody"][];
            /**
             * Format: double
             * @description How far the front row curves around the stage, in degrees; 0 for straight rows.
             */
            curve_degrees?: number;
            /** Format: int32 */
            first_number?: number;
            /**
             * Format: int32
             * @description Which label the front row gets: 1 for `A` or `1`, 2 for `B` or `2`, and so on.
             */
            first_row?: number;
            name: string;
            numbering?: components["schemas"]["Numbering"];
            position?: components["schemas"]["PointBody"] | null;
            /** Format: double */
            row_gap?: number;
            row_labels?: components["schemas"]["RowLabels"];
            rows: number;
            /**
             * Format: double
             * @description Distance between seats, in the plan's unit.
             */
            seat_gap?: number;
            seats: components["schemas"]["SeatsOfRows"];
            special?: components["schemas"]["SpecialBody"][];
        };
        /** @description Coordinates in degrees. */
        Geo: {
            /** Format: double */
            latitude: number;
            /** Format: double */
            longitude: number;
        };
        Geometry: {
            areas: components["schemas"]["PlanArea"][];
            categories: components["schemas"]["PlanCategory"][];
            focal_point: components["schemas"]["Point"];
            hash?: string | null;
            name: string;
            places: components["schemas"]["PlanPlace"][];
            rows: components["schemas"]["PlanRow"][];
            /** @description Groups of adjacent seats as `[first, length]`, in ascending order. */
            runs: number[][];
            sections: components["schemas"]["PlanSection"][];
            size: components["schemas"]["Point"];
        };
        GiftBalance: {
            /** @description The amount that can be spent now, which excludes any part reserved for unpaid orders. */
            balance: components["schemas"]["Money"];
            state: components["schemas"]["GiftVoucherState"];
            withheld?: components["schemas"]["Money"] | null;
        };
        GiftBalanceBody: {
            code: string;
            organization: string;
        };
        GiftBlockBody: {
            /** @description Required for blocking. */
            reason?: string;
        };
        GiftCredit: {
            amount: components["schemas"]["Money"];
            code: string;
            /** @description For the buyer: `code` is only its ending, because staff paid with credit that may be somebody else's. */
            hidden?: boolean | null;
        };
        GiftOrder: {
            hold: string;
            order: components["schemas"]["Order"];
            /** @description Gives access to the order, like the token of a hold. */
            token: string;
        };
        GiftOrderBody: {
            /**
             * Format: int64
             * @description In minor units.
             */
            amount: number;
            buyer: components["schemas"]["Buyer"];
            /** @description Printed on the voucher. */
            message?: string;
            organization: string;
            payment: components["schemas"]["PaymentBody"];
        };
        GiftReplacementBody: {
            /** @description The new code, if it is already printed on a card; random by default. */
            code?: string | null;
            reason: string;
        };
        GiftShare: {
            /** @description The part of the total that this gift voucher pays. */
            amount: components["schemas"]["Money"];
            code: string;
            /** @description The gift voucher's balance after the payment. */
            left: components["schemas"]["Money"];
        };
        /** @description The settings for selling gift vouchers online. Amounts are in minor units. */
        GiftShop: {
            /** @description Up to six suggested amounts. */
            amounts: number[];
            currency: string;
            /** Format: int64 */
            max: number;
            /** Format: int64 */
            min: number;
            /** @description Whether gift vouchers are sold online. */
            offered: boolean;
        };
        /** @description The gift vouchers that an organization sells online. Amounts are in minor units. */
        GiftShopOffer: {
            amounts: number[];
            currency: string;
            /** Format: int64 */
            max: number;
            /** Format: int64 */
            min: number;
            /** @description The organization's name. */
            name: string;
            transfer?: components["schemas"]["OfferedTransfer"] | null;
        };
        GiftVoidBody: {
            reason: string;
            /** @description How the balance is paid back. Without them, the sale at the desk is reversed as it was paid. */
            tenders?: components["schemas"]["TenderBody"][] | null;
        };
        GiftVoucher: {
            /**
             * Format: int64
             * @description The voucher's value when it was issued, in minor units.
             */
            amount: number;
            /** Format: int64 */
            balance: number;
            code: string;
            currency: string;
            /** @description The customer whose credit it is; omitted in lists. */
            customer?: string | null;
            /** @description When it was blocked, replaced or voided, oldest first; omitted in lists. */
            history?: components["schemas"]["GiftVoucherStep"][] | null;
            id: string;
            issued_at: components["schemas"]["Time"];
            note: string;
            /**
             * Format: int64
             * @description The part of the balance that is reserved for unpaid orders.
             */
            reserved: number;
            /** @description Up to 200 of the unpaid orders that have reserved part of it; omitted in lists. */
            reserved_by?: string[] | null;
            state: components["schemas"]["GiftVoucherState"];
            /** @description The last 200 uses; omitted in lists. */
            uses?: components["schemas"]["GiftVoucherUse"][] | null;
            voiding?: components["schemas"]["GiftVoucherVoiding"] | null;
            /**
             * Format: int64
             * @description The part of the balance that cannot be spent while a payment is disputed; omitted in lists.
             */
            withheld?: number | null;
        };
        GiftVoucherBody: {
            /** Format: int64 */
            amount: number;
            /** @description The code, if it is already printed on a card; random by default. */
            code?: string | null;
            currency: string;
            note?: string;
            /** @description How the voucher is paid for: cash, card, transfer or at another register. */
            tenders: components["schemas"]["TenderBody"][];
        };
        /**
         * @description Only an `active` voucher can be spent.
         * @enum {string}
         */
        GiftVoucherState: "active" | "blocked" | "voided" | "replaced";
        GiftVoucherStep: {
            /** @description `blocked`, `unblocked`, `voided`, `replaced`, `replaces`, or `reopened` by a refund after it was voided. */
            action: string;
            at: components["schemas"]["Time"];
            by_name?: string | null;
            /** @description The other voucher of a replacement. */
            other?: string | null;
            reason: string;
        };
        GiftVoucherUse: {
            /**
             * Format: int64
             * @description The change in the voucher's balance, in minor units; negative if money was spent.
             */
            amount: number;
            at: components["schemas"]["Time"];
            /** @description `issued`, `spent`, `refund` (credited to it), `voided`, `moved` (in a replacement), `reversed`, `charged_back` (for a lost dispute) or `restored` (after a merge of customers was undone). */
            kind: string;
            order?: string | null;
        };
        /** @description The ways in which a voucher can be voided now. There are none once some of it is spent or reserved. */
        GiftVoucherVoiding: {
            /** @description The order that bought it online. Refunding that order voids it. */
            order?: string | null;
            /** @description Whether its balance can be paid out with `tenders`. */
            pay_out: boolean;
            /** @description The payment that voiding it without `tenders` takes back. */
            sale?: components["schemas"]["Tender"][] | null;
            /** @description The desk of the till in which that would count. */
            sale_desk?: string | null;
        };
        GiveUpBody: {
            /** @description One of the `lost` files. */
            file: string;
        };
        GivenAnswer: {
            /** @description `yes` or `no` for a yes/no question; empty removes an earlier answer. */
            answer: string;
            event: string;
            question: string;
            /**
             * Format: int32
             * @description For questions asked per ticket: number of the ticket in the order, starting at 0. Tickets are in the order of the holds, and in each hold in the order of its places, then its areas.
             */
            ticket?: number | null;
        };
        GoogleWalletCredentials: {
            /** @description From the Google Pay & Wallet Console. */
            issuer_id: string;
            /** @description The text of the service account's JSON key file. */
            service_account_key: string;
        };
        Grant: {
            client: string;
            client_name: string;
            given_at: components["schemas"]["Time"];
            id: string;
            organization: string;
            scopes: string[];
            /** @description The session it was granted in. Access ends with the session. */
            session: string;
        };
        Grants: {
            items: components["schemas"]["Grant"][];
        };
        Guest: {
            booking_reference: string;
            /** @description How many of these tickets have been admitted. */
            came: number;
            name: string;
            order: string;
            /** @description The label of each free place. */
            places: string[];
            reason: string;
        };
        Health: {
            status: string;
        };
        /** @description Something that is wrong with the cluster now. */
        HealthCondition: {
            consequence: string;
            /** @description What was seen, such as a figure or a server's reply. */
            detail: string;
            kind: components["schemas"]["ConditionKind"];
            /** @description The URL of the node that it is about; null if it is about the whole cluster. */
            node?: string | null;
            remedy: string;
            since: components["schemas"]["Time"];
            title: string;
            /** @description Whether sales or data are at risk now, and not only soon. */
            urgent: boolean;
        };
        HeldDate: {
            event: string;
            places: components["schemas"]["HeldDatePlace"][];
            showtime: string;
            starts_at: components["schemas"]["Time"];
            title: string;
            /** @description This date's share of the hold's total. */
            total: components["schemas"]["Money"];
            venue_name: string;
            zone: string;
        };
        HeldDatePlace: {
            attributes?: string[];
            label: string;
            season_ticket: string;
            /** @description Whether it stands in for the season ticket's own place. */
            substitute: boolean;
        };
        HeldPackage: {
            /** @description Earliest first. */
            dates: components["schemas"]["HeldDate"][];
            id: string;
            name: string;
            seats: components["schemas"]["HeldSeasonSeat"][];
        };
        HeldSeasonSeat: components["schemas"]["SeasonSeat"] & {
            /** @description For all dates of the hold. */
            price: components["schemas"]["Money"];
            season_ticket: string;
        };
        Hold: {
            areas?: components["schemas"]["PricedArea"][];
            expires_at: components["schemas"]["Time"];
            /** Format: int32 */
            extensions_left: number;
            id: string;
            now?: components["schemas"]["Time"] | null;
            /** @description The order created from this hold. */
            order?: string | null;
            package?: components["schemas"]["HeldPackage"] | null;
            places: components["schemas"]["PricedPlace"][];
            receipt: components["schemas"]["Receipt"];
            /** @description Number of rows the seats are in. */
            rows?: number | null;
            showtime: string;
            state: components["schemas"]["HoldState"];
            /** @description Whether all seats are adjacent. */
            together?: boolean | null;
            /** @description Gives access to the hold and the order created from it. Only returned when the hold is created. */
            token?: string | null;
            /** @description Final price of an order from this hold, including all fees and taxes. */
            total: components["schemas"]["Money"];
            voucher?: string | null;
        };
        HoldBody: {
            areas?: components["schemas"]["AreaTicketsBody"][];
            best_available?: components["schemas"]["BestBody"] | null;
            /** @description Staff with the scope `sell` only; recorded in the audit log. */
            overrides?: components["schemas"]["Override"][];
            /** @description Place IDs, or objects `{"id", "ticket_type"}`. Without a ticket type, the tier's default is used. */
            places?: components["schemas"]["WantedPlace"][];
            replaces?: components["schemas"]["ReplacedTickets"] | null;
            /**
             * @description Code of a voucher. It counts as used unless the hold ends without an order.
             * @example SUMMER-26
             */
            voucher?: string | null;
        };
        /** @enum {string} */
        HoldState: "active" | "expired" | "released" | "confirmed";
        Holder: {
            email: string;
            name: string;
        };
        Image: {
            /** @description Average colour, `#rrggbb`, to show while the image loads. */
            color: string;
            colors?: components["schemas"]["ImageColors"] | null;
            created_at: components["schemas"]["Time"];
            /** @description Narrowest first. */
            files: components["schemas"]["FileJson"][];
            focus: components["schemas"]["Focus"];
            /**
             * Format: int32
             * @description Height of the widest file, in pixels.
             */
            height: number;
            id: string;
            organization: string;
            /**
             * Format: int32
             * @description How many events and organizations use the image. Unused images are deleted after a day.
             */
            uses: number;
            /**
             * Format: int32
             * @description Width of the widest file, in pixels.
             */
            width: number;
        };
        ImageChange: {
            /** @description The point that stays in view when the image is cropped; by default the centre. */
            focus?: components["schemas"]["Focus"];
        };
        /** @description Colours for pages that show an image. The text colour has a contrast ratio of at least 4.5:1. */
        ImageColors: {
            /** @description Background in dark mode: the darkest of the image's main colours. */
            dark_paper: string;
            /** @description Text colour. */
            ink: string;
            /** @description Background: the colour at the image's edge, `#rrggbb`. */
            paper: string;
        };
        /** @description The result of an import or its preview. */
        Import: {
            /** @description False for a preview. */
            done: boolean;
            /** @description Up to 1,000 errors and warnings, by line. If there are more, warnings are left out first. */
            findings: components["schemas"]["ImportFinding"][];
            /** @description The number of tickets that were skipped because they had been imported earlier. */
            known: number;
            /** @description The number of tickets without a price, for which `paid` has the showtime's price. */
            list_priced: number;
            /** @description The first 1,000 lines with such tickets. */
            list_priced_lines: number[];
            orders: number;
            /** @description What was paid for the tickets, by currency. */
            paid: components["schemas"]["Money"][];
            showtimes: components["schemas"]["ImportShowtime"][];
            tickets: number;
            /** @description The number of lines with errors. */
            wrong: number;
        };
        /** @description Tickets to import. */
        ImportBody: {
            /** @description Skip lines with errors. Otherwise one error stops the whole import. */
            leave_out?: boolean;
            /** @description Only check the tickets. */
            preview?: boolean;
            /** @description Where the tickets come from, such as a file name. */
            source?: string;
            tickets: components["schemas"]["OldTicket"][];
        };
        /** @description An error or warning about a line. */
        ImportFinding: {
            /** @description True for a warning: the ticket can still be imported. */
            fits: boolean;
            /** Format: int32 */
            line: number;
            /** @description The value in the line that the finding is about. */
            says: string;
            /** @description `showtime` or `place` (not found), `taken` (not free, or in an earlier line), `code_twice`, `code_cut` (rounded by a spreadsheet), `price` (unreadable), `no_price` (the seat has no price here), `cancelled` (the showtime), `buyer` (invalid name, number or total), `quantity` (zero), `one_seat` (several tickets for one seat), `currency` (not the showtime's), `address` (no usable e-mail address) or `one_code` (several tickets with one code). */
            why: string;
        };
        /** @description The imported tickets of one showtime. */
        ImportShowtime: {
            /** @description The imported seats, by their numbers in the seating plan. */
            seats: number[];
            showtime: string;
            tickets: number;
        };
        ImportedCustomer: {
            /** @description A consent does not lift a refusal that is known here. */
            consents?: components["schemas"]["MarketingAnswer"][];
            details: components["schemas"]["CustomerDetails"];
        };
        ImportedSent: {
            /** Format: int32 */
            sent: number;
        };
        /** @description Buyers of imported orders. */
        Imports: {
            /** @description The number of buyers who have not been sent their new tickets yet. */
            untold: number;
        };
        InitBody: {
            /** @description Name of the first organization. */
            organization: string;
        };
        /** @description An invitation that has not been accepted yet. */
        Invitation: {
            /** @description False if the cluster has no mail server. */
            by_email?: boolean;
            email: string;
            ends_at: components["schemas"]["Time"];
            id: string;
            /** @description The link to pass on, if there is no mail server. Where it is absent, an operator finds it in the outbox. */
            link?: string | null;
            /** @description Whether whoever accepts it also becomes an operator. */
            operator?: boolean;
            role?: components["schemas"]["Role"] | null;
            sent_at: components["schemas"]["Time"];
        };
        InvitationBody: {
            email: string;
            /** @description Also make them an operator. Needs the scope `cluster`. */
            operator?: boolean | null;
            role: components["schemas"]["Role"];
        };
        InviteWaiting: {
            /** @description The extra date: another showtime of the event that is not on public sale yet. */
            showtime: string;
            /** @description When the offers expire: in an hour at the earliest, and an hour before public sale at the latest. */
            until: components["schemas"]["Time"];
        };
        Invoice: {
            buyer: components["schemas"]["Party"];
            /** @description For a credit note, the number of its invoice. */
            corrects?: string | null;
            currency: string;
            due_at?: components["schemas"]["Time"] | null;
            /** @description Whether its PDF is Factur-X, and it can be read as XML. */
            electronic: boolean;
            /** @description Why no VAT is charged on the lines at 0 %. */
            exemption_reason?: string | null;
            /** @description The account to pay to, if anything was unpaid at the time of issue. */
            iban?: string | null;
            issued_at: components["schemas"]["Time"];
            /** @description `invoice` or `credit_note`. */
            kind: string;
            /** @description The language that it is written in. */
            language: string;
            lines: components["schemas"]["InvoiceLine"][];
            number: string;
            order: string;
            payment_reference?: string | null;
            /** @description The buyer's own order number. */
            purchase_order?: string | null;
            /**
             * Format: int64
             * @description The total less the gross amounts in `taxes`. VAT is calculated from net amounts, and can miss a price by a minor unit.
             */
            rounding: number;
            seller: components["schemas"]["Party"];
            /**
             * Format: int32
             * @description The invoice's ID: counts from 1, without gaps.
             */
            sequence: number;
            taxes: components["schemas"]["TaxSum"][];
            /** Format: int64 */
            total: number;
        };
        InvoiceBody: {
            buyer: components["schemas"]["Party"];
            /** @description Why no VAT is charged on lines at 0 %; by default the reason in the settings. */
            exemption_reason?: string | null;
            /** @description `en`, `de`, `fr` or `tr`; by default the order's language. */
            language?: string | null;
            /** @description The buyer's own order number, in up to 64 characters. */
            purchase_order?: string | null;
        };
        InvoiceLine: {
            /** Format: int64 */
            gross: number;
            /** Format: int64 */
            quantity: number;
            /** Format: int32 */
            rate: number;
            starts_at: components["schemas"]["Time"];
            text: string;
            zone: string;
        };
        InvoicePaymentBody: {
            tenders: components["schemas"]["TenderBody"][];
        };
        InvoicePreview: {
            invoice: components["schemas"]["Invoice"];
            /** @description What must be added before it can be issued: `seller.address`, `seller.country`, `seller.tax_id`, `buyer.address` or `exemption_reason`. */
            missing: string[];
        };
        InvoiceSettings: {
            /** Format: int32 */
            due_days: number;
            /** @description Why no VAT is charged on lines at 0 %, in up to 300 characters. */
            exemption_reason?: string | null;
            /** @description Text at the bottom of each invoice, such as the company's registration. */
            footer: string;
            /** @description The prefix of each invoice number. */
            prefix: string;
            seller: components["schemas"]["Party"];
            /** @description Applies only to invoices issued before the cluster follows rules version 9; their credit notes keep the value that the invoice had. Later invoices always calculate VAT once for each rate, as EN 16931 requires. The value is still stored and returned. Receipts and reports always round for each ticket. */
            tax_rounding: components["schemas"]["TaxRounding"];
        };
        JoinQueue: {
            /** @description The code that gives access to the members' line. */
            code?: string | null;
            /** @description The `pass` parameter of the link in the e-mail. */
            pass?: string | null;
            /** @description A random secret that the browser keeps, such as a UUID. Not needed when signed in. */
            visitor?: string | null;
        };
        JoinWaitlist: {
            /**
             * Format: int32
             * @description How many of the seats must be wheelchair spaces.
             */
            accessible?: number;
            /** @description Name and e-mail address are required. */
            buyer: components["schemas"]["Buyer"];
            /**
             * Format: int64
             * @description Maximum price of a ticket, including fees and taxes, in minor units.
             */
            highest_price?: number | null;
            /** @description Number of tickets. An offer is only made for all of them. */
            quantity: number;
            /** @description Acceptable sections (ID or name); by default any. */
            sections?: string[];
            /** @description Acceptable price tiers (ID or name); by default any. */
            tiers?: string[];
            /** @description Only adjacent seats. */
            together?: boolean;
            until?: components["schemas"]["Time"] | null;
        };
        KeyBody: {
            expires_at?: components["schemas"]["Time"] | null;
            name: string;
            /** @description You can only give scopes that you have. */
            scopes: components["schemas"]["Scope"][];
        };
        LastRestore: {
            /** @description The moment that was restored. Whatever happened between this and `at` is missing. */
            as_of: components["schemas"]["Time"];
            at: components["schemas"]["Time"];
            /** @description Part of every invoice number since. */
            invoice_series: string;
            /** @description Messages that waited in the backup, and are not sent because they may have been sent already. */
            messages_set_aside: number;
            /** @description Whether another cluster has written to the backup since. */
            other_cluster_seen: boolean;
            sales_closed: boolean;
        };
        LateScan: {
            /** @description When the scan was made. */
            at: components["schemas"]["Time"];
            /** @description A random ID for each scan, so that uploading it again has no effect. */
            id: string;
            scan: components["schemas"]["ScanBody"];
        };
        LeaderBody: {
            /** @description ID of a voting member; by default the one with the most recent log. */
            node?: string | null;
        };
        LeaderJson: {
            leader: string;
        };
        /** @description E-mails, text messages and notifications that have not been sent. */
        LetterFigures: {
            /**
             * Format: int64
             * @description The longest wait among urgent messages, such as tickets. Messages for a channel that is not configured do not count.
             */
            delay_seconds: number;
            /**
             * Format: int64
             * @description No longer retried. They are kept for 30 days. Those that were no longer relevant do not count.
             */
            failed: number;
            /** @description The channels on which no messages go out for now. Missing if the node runs an older version. */
            pauses?: components["schemas"]["SendingPause"][];
            /** Format: int64 */
            waiting: number;
        };
        LetterJson: {
            at: components["schemas"]["Time"];
        };
        LinkBody: {
            /** Format: email */
            email: string;
            /** @description Your current password, to change your e-mail address. */
            password?: string | null;
        };
        /** @description A showtime with its event, venue and sales. */
        ListedShowtime: components["schemas"]["Showtime"] & {
            event_state: components["schemas"]["EventState"];
            places: components["schemas"]["PlaceCounts"];
            takings?: components["schemas"]["Money"] | null;
            /** @example Hamlet */
            title: string;
            unpaid?: components["schemas"]["Money"] | null;
            /** @example Playhouse */
            venue_name: string;
        };
        LogoutForm: {
            client_id?: string | null;
            id_token_hint?: string | null;
            post_logout_redirect_uri?: string | null;
            state?: string | null;
        };
        LossReport: {
            /** @description Whether a part of the log could not be read, so that more may be lost. */
            incomplete: boolean;
            lines: components["schemas"]["LossReportLine"][];
        };
        LossReportLine: {
            /** @description In English. */
            description: string;
            /**
             * Format: int32
             * @description How many staff have to enter again.
             */
            missing: number;
            /**
             * Format: int32
             * @description How many the restored cluster has repeated by itself.
             */
            repeated: number;
            /** @description Such as `erasures` or `reservations`. More may be added. */
            topic: string;
        };
        LostArchiveFile: components["schemas"]["ArchiveGap"] & {
            /** @description Its name in `files/`. */
            file: string;
            /** @description True until this node has seen that the continuous backup lacks it too. It cannot be given up before. */
            may_be_in_backup: boolean;
        };
        LostExchange: {
            /** @description Negative if money went back. */
            difference: components["schemas"]["Money"];
            /** @description How many tickets were given up. */
            old_tickets: number;
            /** @description The exchanged order, whose booking reference the sale has. */
            order: string;
        };
        LostGiftVoucher: {
            amount: components["schemas"]["Money"];
            /** @description Empty if the voucher is lost too. */
            code: string;
        };
        /** @description An order, or refunds of one, from after the backup. */
        LostSale: {
            /** @description Whether all places are off sale for this order. */
            blocked: boolean;
            /** @description Null for a gift voucher that was sold at the desk. */
            booking_reference?: string | null;
            can_refund: boolean;
            /** @description Whether the payment has a dispute that is not booked yet. */
            disputed: boolean;
            email: string;
            exchange?: components["schemas"]["LostExchange"] | null;
            /** @description The code of the gift voucher that was sold or changed, if it is known. */
            gift_voucher_sold?: string | null;
            gift_vouchers_spent: components["schemas"]["LostGiftVoucher"][];
            /** @description The order's id. */
            id: string;
            /** @description What the desk had taken for the invoice, and is not booked yet. */
            invoice_paid: components["schemas"]["Money"];
            /** @description Whether the buyer's codes work again once the order is restored. Otherwise they get new ones. */
            keeps_codes: boolean;
            /** @description `tickets`, `gift_voucher`, or what an existing order or voucher lacks: `refund`, `invoice_payment`, `transfer_paid`, `gift_voucher_blocked`, `gift_voucher_replaced` or `gift_voucher_voided`. */
            kind: string;
            name: string;
            /** @description Why it cannot be restored: `already_booked`, `account_missing`, `contents_unknown`, `showtime_changed`, `gift_voucher_unavailable`, `showtime_cancelled`, `places_taken`, or for an exchange `order_missing`, `earlier_exchange` (decide about those first) or `exchange` (the order has other tickets, so make it again). */
            obstacle?: string | null;
            /** @description False for an order that awaited a transfer. */
            paid: boolean;
            /** @description `online`, `transfer`, `desk` or `none`. */
            payment: string;
            /** @description The places in words, if `showtimes` cannot list them all. */
            places_text?: string | null;
            /** @description The money that has gone back and is not booked yet. */
            refunded: components["schemas"]["Money"];
            /** @description The refunds of which nothing had been paid. Restoring makes them; otherwise their tickets stay valid. */
            refunds_promised: components["schemas"]["Money"];
            showtimes: components["schemas"]["LostShowtime"][];
            sold_at: components["schemas"]["Time"];
            total: components["schemas"]["Money"];
        };
        LostSaleBody: {
            decision: components["schemas"]["LostSaleDecision"];
        };
        /** @enum {string} */
        LostSaleDecision: "restore" | "refund" | "dismiss" | "reopen";
        LostSalesSearch: {
            dismissed: number;
            /** @description Whether the old cluster's log has been read beyond the backup. Otherwise only the provider has told anything. */
            log_read: boolean;
            open: number;
            report?: components["schemas"]["LossReport"] | null;
            since?: components["schemas"]["Time"] | null;
            /** @description Where Usher looks. Other sales cannot be known. */
            sources: components["schemas"]["LostSalesSource"][];
        };
        LostSalesSource: {
            /** @description `backup` or `provider`. */
            kind: string;
            /** @description Why the last attempt failed. */
            problem?: string | null;
            read_at?: components["schemas"]["Time"] | null;
        };
        LostShowtime: {
            id: string;
            /** @description A label for each ticket that was not refunded. */
            places: string[];
            starts_at: components["schemas"]["Time"];
            /** @description Those that somebody else has now. */
            taken: string[];
            title: string;
            zone: string;
        };
        /**
         * @description What becomes of the difference if the new tickets cost less. `credit` puts it on a gift voucher.
         * @enum {string}
         */
        LowerPrice: "refund" | "credit" | "keep";
        /** @description An e-mail, text message or notification. */
        Mail: components["schemas"]["Delivery"] & {
            at: components["schemas"]["Time"];
            id: string;
            /** @description Empty if the message has become obsolete, in which case it is not composed. */
            subject: string;
            text: string;
            to: string;
            way: components["schemas"]["MailWay"];
        };
        MailBacklog: {
            last_sent_at?: components["schemas"]["Time"] | null;
            /**
             * Format: int64
             * @description E-mails that will not go out, because they have waited for two days.
             */
            too_old: number;
            /**
             * Format: int64
             * @description E-mails that go out once a server takes them, unless they have become obsolete.
             */
            waiting: number;
        };
        /** @description Signs in with OAuth (XOAUTH2, client credentials) instead of a password, as Microsoft 365 requires. */
        MailOauth: {
            client_id: string;
            token_url: string;
        };
        /**
         * @description `tls` from the first byte, `starttls` without a fallback, or `none`, which is only for a server on the node's machine.
         * @enum {string}
         */
        MailSecurity: "tls" | "starttls" | "none";
        MailServer: {
            /**
             * Format: int32
             * @description The most connections at a time; by default 3.
             */
            connections?: number | null;
            /** @example smtp.example.org */
            host: string;
            oauth?: components["schemas"]["MailOauth"] | null;
            per_day?: number;
            per_hour?: number;
            /** @description The most e-mails in any minute. 0: no limit. */
            per_minute?: number;
            port: number;
            /** @description Empty: replies go to the sender. */
            reply_to?: string;
            security: components["schemas"]["MailSecurity"];
            /** @example Box office <tickets@example.org> */
            sender: string;
            /** @description Empty: no sign-in. */
            user?: string;
        };
        MailSettingsBody: {
            /** @description The password, or the OAuth client's secret. If it is left out, the saved one is used, but only with the same host, port, security, user and OAuth client. */
            secret?: string | null;
            server: components["schemas"]["MailServer"];
        };
        /**
         * @description Where a node has its mail server from.
         * @enum {string}
         */
        MailSource: "none" | "saved" | "configuration" | "disabled";
        MailStatus: {
            /** @description Whether a server is saved, even if it is not in use. */
            has_saved: boolean;
            outbox: components["schemas"]["MailBacklog"];
            pause?: components["schemas"]["SendingPause"] | null;
            /** @description Whether the saved password or client secret must be entered again, because the cluster secret has changed. */
            secret_lost: boolean;
            server?: components["schemas"]["MailServer"] | null;
            source: components["schemas"]["MailSource"];
        };
        MailTestBody: {
            /** @description As when saving. */
            secret?: string | null;
            server?: components["schemas"]["MailServer"] | null;
            /** @description Who gets the test e-mail. */
            to: string;
        };
        /** @enum {string} */
        MailWay: "email" | "sms" | "push";
        /** @description A payment, payout or cash movement that staff recorded by hand. */
        ManualPosting: {
            /**
             * Format: int64
             * @description In minor units, before cash rounding. Negative if money went out.
             */
            amount: number;
            at: components["schemas"]["Time"];
            by_name?: string | null;
            /**
             * Format: int64
             * @description The cash rounding step of its till.
             */
            cash_step?: number | null;
            /**
             * Format: int64
             * @description The amount whose payment method can be changed now, if any. A gift voucher's share never changes.
             */
            changeable_amount?: number | null;
            /** @description Oldest first. */
            corrections: components["schemas"]["PostingCorrection"][];
            currency: string;
            id: string;
            kind: components["schemas"]["ManualPostingKind"];
            order?: string | null;
            refund?: string | null;
            reversed: boolean;
            /** @description Whether it can be reversed now. */
            reversible: boolean;
            /** @description How it was paid, after all changes of method. */
            tenders: components["schemas"]["Tender"][];
            till?: string | null;
            /** @description Whether it has a till that is still open. Corrections then count in that till, and otherwise in none. */
            till_open: boolean;
        };
        /** @enum {string} */
        ManualPostingKind: "sale" | "invoice_payment" | "payout" | "gift_voucher_sale" | "cash_movement" | "float" | "exchange";
        ManualPostings: {
            /** @description Oldest first. */
            items: components["schemas"]["ManualPosting"][];
        };
        MarketingAnswer: {
            channel: components["schemas"]["MarketingChannel"];
            granted: boolean;
            /** @description What the customer was asked. Required for a consent. */
            wording?: string;
        };
        /** @enum {string} */
        MarketingChannel: "email" | "post" | "phone" | "sms";
        MarketingConsent: {
            at: components["schemas"]["Time"];
            channel: components["schemas"]["MarketingChannel"];
            source: components["schemas"]["MarketingConsentSource"];
            state: components["schemas"]["MarketingConsentState"];
            wording: string;
        };
        /** @enum {string} */
        MarketingConsentSource: "checkout" | "link" | "account" | "staff" | "api" | "import";
        /** @enum {string} */
        MarketingConsentState: "unconfirmed" | "granted" | "refused";
        MarketingLinkAnswer: {
            granted: boolean;
            /** @description What follows the `#` in the link. */
            token: string;
        };
        Member: {
            email: string;
            id: string;
            name: string;
            role: components["schemas"]["Role"];
        };
        MemberPatch: {
            role: components["schemas"]["Role"];
        };
        Membership: {
            name: string;
            organization: string;
            /** @description `true` if the organization takes payments on site at another cash register; otherwise absent. */
            other_register?: boolean | null;
            role: components["schemas"]["Role"];
        };
        /** @enum {string} */
        MergeAction: "merged" | "separated";
        MergePreview: {
            consents: components["schemas"]["MarketingConsent"][];
            details: components["schemas"]["CustomerDetails"];
        };
        /**
         * @description `customer` and `other` are the two in the path.
         * @enum {string}
         */
        MergeSide: "customer" | "other";
        MergeStep: {
            action: components["schemas"]["MergeAction"];
            at: components["schemas"]["Time"];
            /** @description Absent if the other customer has no name, or has been erased. */
            name?: string | null;
            other: string;
        };
        Message: {
            /**
             * Format: int32
             * @description The number of e-mails that a mail server has accepted.
             */
            accepted: number;
            at: components["schemas"]["Time"];
            audience: components["schemas"]["Audience"];
            /**
             * Format: int32
             * @description The number of e-mails that could not be sent.
             */
            failed: number;
            id: string;
            /** Format: int32 */
            people: number;
            /**
             * Format: int32
             * @description The number of e-mails that were sent. Without a mail server, e-mails that are waiting in the outbox count as sent.
             */
            sent: number;
            /** @description How many showtimes it is for. */
            showtime_count: number;
            state: components["schemas"]["MessageState"];
            subject: string;
            text: string;
            /**
             * Format: int32
             * @description The number of e-mails that are still in the outbox.
             */
            waiting: number;
        };
        /** @description A message as one of its recipients sees it. */
        MessageExample: {
            /** @description The message in HTML. */
            html: string;
            subject: string;
            text: string;
        };
        MessagePreview: {
            example?: components["schemas"]["MessageExample"] | null;
            /** Format: int32 */
            people: number;
        };
        /** @description Automatic e-mails to ticket holders. */
        MessageSettings: {
            /** @description How many minutes before the start the doors open, as stated in reminders; 0 to omit this from reminders. */
            doors_minutes: number;
            /** @description How many hours before the start reminders are sent; 0 for no reminders. */
            reminder_hours: number;
            /** @description Whether a thank-you e-mail is sent the day after. */
            thanks: boolean;
        };
        /** @enum {string} */
        MessageState: "sending" | "sent" | "stopping" | "stopped";
        /**
         * @description A payment method. `card` is the organization's own terminal. `online` and `elsewhere` (another ticket system) appear only in responses.
         * @enum {string}
         */
        Method: "cash" | "card" | "transfer" | "invoice" | "gift" | "online" | "elsewhere" | "register";
        MethodChangeBody: {
            reason: string;
            /** @description They add up to the posting's `changeable_amount`. */
            tenders: components["schemas"]["TenderBody"][];
        };
        Money: {
            /**
             * Format: int64
             * @description In minor units, such as cents.
             * @example 4500
             */
            amount: number;
            /**
             * @description ISO 4217 code.
             * @example EUR
             */
            currency: string;
        };
        /** @description Money received and paid out. Received − paid out = takings + `rounding` + `refunds_due` + `gift_vouchers` − `unpaid_invoices`. The last three are changes during the period; `owed` has their balances at the end of the period. */
        MoneyReport: {
            /**
             * Format: int64
             * @description What card terminals took more than their tills recorded.
             */
            card_differences: number;
            /**
             * Format: int64
             * @description Payments lost in disputes, as a negative amount. Once they are set off or repaid, they count as paid out.
             */
            chargebacks: number;
            /**
             * Format: int64
             * @description Cash differences found when tills were closed.
             */
            differences: number;
            /**
             * Format: int64
             * @description Cash taken from the safe as floats, minus cash returned to it.
             */
            floats: number;
            /** Format: int64 */
            gift_vouchers: number;
            methods: components["schemas"]["Flow"][];
            /**
             * Format: int64
             * @description Cash put into tills, minus cash taken out.
             */
            movements: number;
            owed: components["schemas"]["Owed"];
            /**
             * Format: int64
             * @description Negative.
             */
            provider_fees: number;
            /**
             * Format: int64
             * @description Sent by the payment provider to the bank account. Negative.
             */
            provider_payouts: number;
            /** Format: int64 */
            refunds_due: number;
            /** Format: int64 */
            rounding: number;
            /** Format: int64 */
            unpaid_invoices: number;
        };
        Month: {
            checks: components["schemas"]["MonthCheck"][];
            closed_at?: components["schemas"]["Time"] | null;
            closed_by?: string | null;
            /**
             * Format: int32
             * @description How many of the entries correct another one.
             */
            corrections: number;
            /** @description The start of the next month. */
            ends_at: components["schemas"]["Time"];
            /** Format: int64 */
            entries: number;
            first_invoice?: string | null;
            last_invoice?: string | null;
            /** @description Such as `2026-12`. */
            month: string;
            /** @description For an open month, the month that can be closed next; `null` if none has been closed. */
            next_to_close?: string | null;
            provider_until?: components["schemas"]["Time"] | null;
            /** @description One for each currency. */
            sections: components["schemas"]["MonthSection"][];
            starts_at: components["schemas"]["Time"];
            statement_until?: components["schemas"]["Time"] | null;
            time_zone: string;
            /** @description The first 100. */
            unconfirmed_transfers?: components["schemas"]["MonthTransfer"][];
        };
        /** @description `opening` + `added` − `released` = `closing`. */
        MonthBalance: {
            /** Format: int64 */
            added: number;
            /** Format: int64 */
            closing: number;
            /** Format: int64 */
            opening: number;
            /** Format: int64 */
            released: number;
        };
        /** @description The transfers received, beside the bank's statements. */
        MonthBank: {
            /**
             * Format: int64
             * @description The transfers received, minus the other two amounts.
             */
            difference: number;
            /**
             * Format: int64
             * @description The transfers for orders that the bank booked in the month.
             */
            on_statements: number;
            /**
             * Format: int64
             * @description The transfers that staff recorded and that no statement has shown.
             */
            unconfirmed: number;
        };
        MonthCheck: {
            /** Format: int64 */
            count: number;
            kind: components["schemas"]["MonthCheckKind"];
            status: components["schemas"]["MonthCheckStatus"];
        };
        /** @enum {string} */
        MonthCheckKind: "over" | "order" | "example" | "tills" | "credits" | "payouts" | "invoices" | "journal" | "statements" | "recorded_transfers" | "bank" | "provider_read" | "provider_balance" | "lost_sales";
        /** @enum {string} */
        MonthCheckStatus: "passed" | "warning" | "failed";
        MonthClosing: {
            /**
             * @description Close the month even if checks have the status `warning`.
             * @default false
             */
            accept_warnings: boolean;
            /**
             * Format: int64
             * @description The month's `entries` as you saw them. The closing is refused if there are more by now.
             * @default null
             */
            entries: number | null;
        };
        MonthPayout: {
            /** Format: int64 */
            amount: number;
            at: components["schemas"]["Time"];
            received_at?: components["schemas"]["Time"] | null;
            reference: string;
        };
        /** @description The balance at the payment provider. `chargebacks`, `fees` and `paid_out` are negative. */
        MonthProvider: {
            /** Format: int64 */
            chargebacks: number;
            /** Format: int64 */
            closing: number;
            /**
             * Format: int64
             * @description How much more the balance grew here than at Stripe. It is missing unless they were compared.
             */
            difference?: number | null;
            /** Format: int64 */
            fees: number;
            /** Format: int64 */
            opening: number;
            /** Format: int64 */
            paid_out: number;
            payouts: components["schemas"]["MonthPayout"][];
        };
        MonthSection: {
            bank?: components["schemas"]["MonthBank"] | null;
            /** Format: int64 */
            card_differences: number;
            /** Format: int64 */
            cash_differences: number;
            /**
             * Format: int32
             * @description How many cash payments were made without a till.
             */
            cash_without_till: number;
            currency: string;
            /** @description Without tax. */
            deferred_revenue: components["schemas"]["MonthBalance"];
            /**
             * Format: int64
             * @description Without tax: tickets for the performances that have begun, and fees.
             */
            earned: number;
            fees: components["schemas"]["TaxSum"][];
            /** Format: int64 */
            floats: number;
            gift_vouchers: components["schemas"]["MonthBalance"];
            /**
             * Format: int64
             * @description The price of tickets that were imported from another system. It is in no other figure.
             */
            imported?: number | null;
            /**
             * Format: int64
             * @description Taxes other than VAT.
             */
            levies?: number | null;
            methods: components["schemas"]["Flow"][];
            /** Format: int64 */
            movements: number;
            provider: components["schemas"]["MonthProvider"];
            refunds_due: components["schemas"]["MonthBalance"];
            /** Format: int64 */
            rounding: number;
            /**
             * Format: int64
             * @description Money received minus money paid back or charged back, with tax.
             */
            takings: number;
            /** Format: int64 */
            tax: number;
            /** @description Gift vouchers that are taxed when sold: those sold minus those spent. */
            taxed_gift_vouchers: components["schemas"]["TaxSum"][];
            /**
             * Format: int32
             * @description How many of the closings have the card terminal's total.
             */
            terminal_totals: number;
            /** @description Sales minus refunds, by tax rate. */
            tickets: components["schemas"]["TaxSum"][];
            /** Format: int32 */
            till_closings: number;
            unpaid_invoices: components["schemas"]["MonthBalance"];
        };
        /** @description A transfer that staff recorded and that no statement has shown. */
        MonthTransfer: {
            amount: components["schemas"]["Money"];
            booking_reference?: string | null;
            order: string;
        };
        /** @description A ticket and its new place. */
        Move: {
            /** @description ID of an area, instead of `place`. */
            area?: string | null;
            /** @description ID of the new seat. */
            place?: string | null;
            ticket: string;
        };
        MoveBody: {
            /** @description Only show what would change. */
            dry_run?: boolean;
            plan: string;
        };
        Movement: {
            /** Format: int64 */
            amount: number;
            at: components["schemas"]["Time"];
            reason: string;
            /** @description Whether it takes back an earlier movement. */
            reversal: boolean;
            /** @description Whether a later movement of this till takes it back. */
            reversed: boolean;
        };
        MovementBody: {
            /**
             * Format: int64
             * @description Negative to take cash out.
             */
            amount: number;
            reason: string;
        };
        NamedPlace: {
            id: string;
            label: string;
        };
        NewClientBody: {
            /** @description Whether the client can keep a secret: true for applications on a server, false for browsers and phones. */
            confidential: boolean;
            logout_uris?: string[];
            name: string;
            redirect_uris?: string[];
            scopes?: components["schemas"]["Scope"][];
        };
        NewPackage: {
            description?: string;
            exchanges?: components["schemas"]["ExchangeRule"] | null;
            name: string;
            on_sale_from?: components["schemas"]["Time"] | null;
            on_sale_until?: components["schemas"]["Time"] | null;
            prices: components["schemas"]["NewPackagePrice"][];
            /** @description Whether subscribers can return evenings for resale. By default they can. */
            resale?: boolean;
            showtimes: string[];
            state?: components["schemas"]["PackageState"];
            /** @description How a price is split over the showtimes, by their IDs. By default in proportion to their single prices. */
            weights?: {
                [key: string]: number;
            };
        };
        /** @description What one seat costs for all showtimes, including all fees. */
        NewPackagePrice: {
            /** @description Makes a ticket type that the showtimes do not have the package's own. */
            name?: string;
            price: components["schemas"]["Money"];
            /** @description By default the tier's default type. */
            ticket_type?: string | null;
            /** @description The ID of a price tier of the showtimes. */
            tier: string;
        };
        NewPass: {
            wallet: components["schemas"]["WalletName"];
        };
        NewPasskey: {
            /** @description Code from the authenticator app or a recovery code, if the account has a second factor. */
            code?: string | null;
            /** @description The result of `navigator.credentials.create` as `toJSON()` returns it (`RegistrationResponseJSON`). */
            credential: Record<string, never>;
            name: string;
            /** @description The account's password. */
            password: string;
        };
        NodeClock: {
            node: string;
            /**
             * Format: int64
             * @description How far the node's clock is ahead of cluster time. Null if the node does not answer or runs an older version.
             */
            offset_ms?: number | null;
            public_url: string;
        };
        /** @description A node's figures are null if it does not respond, or runs an older version. */
        NodeHealth: {
            certificate_expires_at?: components["schemas"]["Time"] | null;
            /**
             * Format: int64
             * @description How far its clock is ahead of cluster time. Also null while there is no majority.
             */
            clock_offset_ms?: number | null;
            /** Format: int64 */
            disk_free_bytes?: number | null;
            /** Format: int64 */
            disk_size_bytes?: number | null;
            id: string;
            public_url: string;
            responds: boolean;
            /** @description `leader`, `follower` or `learner`. */
            role: string;
            state: components["schemas"]["NodeState"];
            version?: string | null;
        };
        NodeIdJson: {
            id: string;
        };
        /**
         * @description Only a node that is `up` gets visitors.
         * @enum {string}
         */
        NodeState: "up" | "drained" | "not_ready" | "damaged" | "down";
        /** @description A node's request counts since it started. Subtract two readings to get rates. */
        NodeTraffic: {
            /** @description Upper bounds of the buckets in `hold_times` and `order_times`, in microseconds. The last bucket has no bound. */
            bounds_us: number[];
            hold_times: number[];
            /**
             * Format: int64
             * @description Requests for a hold that succeeded.
             */
            holds: number;
            order_times: number[];
            /** @description Requests that ended in a problem, by its `code`. */
            refusals: {
                [key: string]: number;
            };
            /** Format: int64 */
            uptime_ms: number;
        };
        /**
         * @description How seats are numbered, seen facing the stage. `plain`: 1 2 3 4 5 6. `right_to_left`: 6 5 4 3 2 1. `odd_even`: from both ends inwards, 1 3 5 6 4 2. `centre_out`: from the middle outwards, 5 3 1 2 4 6.
         * @enum {string}
         */
        Numbering: "plain" | "right_to_left" | "odd_even" | "centre_out";
        /** @description Present if the order can be paid by bank transfer, with the deadline for paying. */
        OfferedTransfer: {
            pay_by: components["schemas"]["Time"];
        };
        /** @description A ticket sold in another ticket system. Only its showtime and its seat or area are required. */
        OldTicket: {
            /**
             * @description The content of the old ticket's barcode. It belongs to the first ticket of the line.
             * @default
             */
            code: string;
            /**
             * @description The ISO 4217 code of the price's currency. If given, it must be the showtime's.
             * @default null
             */
            currency: string | null;
            /** @default  */
            email: string;
            /** @default  */
            language: string;
            /**
             * Format: int32
             * @description The ticket's line number in the source file, which findings refer to.
             * @default 0
             */
            line: number;
            /**
             * @description The buyer's name.
             * @default
             */
            name: string;
            /**
             * @description The old order number. Without one, tickets are grouped into orders by e-mail address, or else by name.
             * @default
             */
            order: string;
            /** @default  */
            phone: string;
            /**
             * @description The seat's id or full label.
             * @default
             */
            place: string;
            /**
             * @description The price paid, including fees: `45.00`, `1.234,50 €`. If empty, the showtime's price, and the ticket is counted in `list_priced`.
             * @default
             */
            price: string;
            /**
             * Format: int32
             * @description The number of tickets that `price` was paid for; 1 if absent. It is shared evenly, to the cent, among that many tickets of the order, which may be on several lines.
             * @default null
             */
            price_covers: number | null;
            /**
             * Format: int32
             * @description The number of tickets that the line stands for; 1 if absent. Only an area can have more than one.
             * @default null
             */
            quantity: number | null;
            /** @default  */
            row: string;
            /** @default  */
            seat: string;
            /** @default  */
            section: string;
            /** @default null */
            showtime: string | null;
            /**
             * @description Name of a ticket type. If it is empty or unknown, the tier's default type is used.
             * @default
             */
            ticket_type: string;
        };
        OneTokenForm: {
            /** @description Required unless the client authenticates with `Authorization: Basic`. */
            client_id?: string | null;
            client_secret?: string | null;
            token: string;
            token_type_hint?: string | null;
        };
        /** @description A user who runs the cluster. */
        Operator: {
            email: string;
            id: string;
            name: string;
        };
        Order: {
            /** @description The questions and the buyer's answers. */
            asked?: components["schemas"]["Asked"][];
            balance?: components["schemas"]["OrderBalance"] | null;
            /**
             * @description The name by which customers and staff know the order. It is unique in the organization, never changes, and gives access to nothing.
             * @example K7TM-4QXP
             */
            booking_reference: string;
            buyer: components["schemas"]["Buyer"];
            /** @description The credit from this order's refunds that can be spent. */
            credit?: components["schemas"]["CustomerCredit"][];
            credit_withheld?: components["schemas"]["Money"] | null;
            /** @description Only visible to staff; absent for an anonymous sale. */
            customer?: string | null;
            /** @description Staff only. */
            disputes?: components["schemas"]["Dispute"][];
            exchange_payment?: components["schemas"]["ExchangePayment"] | null;
            exchanges?: components["schemas"]["Exchange"][];
            gift?: components["schemas"]["OrderedGift"] | null;
            history: components["schemas"]["OrderStep"][];
            id: string;
            /** @description The fields for lack of which no new invoice was issued after an exchange; staff only. */
            invoice_missing?: string[];
            /** @description Payments made against the invoice so far. */
            invoice_payments?: components["schemas"]["Tender"][];
            items: components["schemas"]["OrderItem"][];
            /** @description Note by staff; only visible to staff. */
            note?: string | null;
            organization: string;
            /** @description The account that the last transfer came from; staff only. */
            payer_iban?: string | null;
            /** @description A single payment, or one for each tender. */
            payments: components["schemas"]["OrderPayment"][];
            placed_at: components["schemas"]["Time"];
            /** @description The cost breakdown of the whole order, after its exchanges. */
            receipt: components["schemas"]["Receipt"];
            refunds: components["schemas"]["Refund"][];
            rounding?: components["schemas"]["Money"] | null;
            season_tickets?: components["schemas"]["OrderedSeasonSeat"][];
            /** @description `pending`, `paid`, `partly_refunded`, `refunded`, `cancelled` or `failed`. */
            state: string;
            /** @description The organization's own Stripe account that receives the payment; staff only. */
            stripe_account?: string | null;
            /** @description True if the order is paid in Stripe's test mode, where no money moves. */
            test?: boolean | null;
            /** @description Present if that number has replied STOP, and so gets none. */
            text_messages_stopped?: boolean | null;
            /** @description The number that gets text messages about the order. */
            text_messages_to?: string | null;
            tickets: components["schemas"]["Ticket"][];
            to_return?: components["schemas"]["Money"] | null;
            /** @description Everything that was charged, including the differences of exchanges. */
            total: components["schemas"]["Money"];
            transfer?: components["schemas"]["Transfer"] | null;
            unpaid?: components["schemas"]["Money"] | null;
            /** @description When anything in the order last changed, including its tickets, refunds and scans. */
            updated_at: components["schemas"]["Time"];
            waiver?: components["schemas"]["Waiver"] | null;
        };
        /** @description What was paid for an order and its exchanges, what went back, and what either side still owes. */
        OrderBalance: {
            /** @description In lost disputes. */
            charged_back: components["schemas"]["Money"];
            /** @description To gift vouchers and credit. */
            credited: components["schemas"]["Money"];
            /** @description In open disputes. */
            disputed: components["schemas"]["Money"];
            /** @description The unpaid invoice, and chargebacks that no refund has been set off against. */
            owed_by_buyer: components["schemas"]["Money"];
            /** @description Refunds that have not reached the buyer yet. */
            owed_to_buyer: components["schemas"]["Money"];
            /** @description An invoice counts once it is paid, with the method of that payment. */
            paid: components["schemas"]["OrderPaid"][];
            /** @description By staff. */
            paid_out: components["schemas"]["Money"];
            /** @description Through the payment provider. */
            refunded: components["schemas"]["Money"];
            /** @description The part of those chargebacks that had already gone back in another way, and could not be taken back. */
            repaid_twice: components["schemas"]["Money"];
            written_off: boolean;
        };
        OrderBody: {
            /** @description Answers to the events' `questions`. Optional at the box office. */
            answers?: components["schemas"]["GivenAnswer"][];
            /** @description Staff only: ignore the showtime's limits for each buyer and each order. */
            beyond_limit?: boolean;
            buyer?: components["schemas"]["Buyer"];
            /** @description Staff only. By default, the customer is found or created by the buyer's e-mail address. */
            customer?: string | null;
            /** @description Holds for one or more showtimes of an organization. */
            holds: string[];
            /** @description If the buyer has ticked a box for marketing e-mails: its wording. */
            marketing_consent?: string | null;
            payment: components["schemas"]["PaymentBody"];
            /** @description Also send text messages to the buyer's `phone`. If the number has no country code, the venue's country is assumed. */
            text_messages?: boolean;
            /** @description A voucher's code, for holds without one. The order never costs more than its holds showed. */
            voucher?: string | null;
            waiver?: components["schemas"]["Waiver"] | null;
        };
        /** @description Omitted fields do not change. */
        OrderChange: {
            /** @description Answers that you omit do not change. */
            answers?: components["schemas"]["GivenAnswer"][];
            buyer?: components["schemas"]["BuyerChange"] | null;
            /** @description A note that only staff can see and change. Null removes it. */
            note?: string | null;
        };
        OrderInvoices: {
            items: components["schemas"]["Invoice"][];
        };
        /** @description The part of an order that comes from one hold. */
        OrderItem: {
            areas?: components["schemas"]["PricedArea"][];
            hold: string;
            /** @description The package that the places are an evening of. */
            package?: string | null;
            places: components["schemas"]["PricedPlace"][];
            receipt: components["schemas"]["Receipt"];
            showtime: string;
            starts_at: components["schemas"]["Time"];
            /** @description The event's title. */
            title: string;
            total: components["schemas"]["Money"];
            voucher?: string | null;
            zone: string;
        };
        OrderLetter: components["schemas"]["Delivery"] & {
            /** @description `tickets`, `refund`, `payment_failed`, `passed_on` (to a ticket's new holder), `void` (to the holder of a cancelled ticket), `reseated`, `moved`, `postponed`, `cancelled` (the showtime), `reminder`, `thanks`, `message` (by staff), `transfer`, `gift_voucher`, `withdrawal`, `invoice`, `orders` (links that the buyer requested) or `trial` (a test of a template). */
            about: string;
            at: components["schemas"]["Time"];
            /** @description Says more than `about`: `credit_note` or `payment_reminder` for an `invoice`, and `cancellation` for a `refund` in which nothing goes back to the buyer. */
            detail?: string | null;
            id: string;
            to: string;
            way: components["schemas"]["MailWay"];
        };
        OrderOptions: {
            /** @description The valid ones. */
            tickets: components["schemas"]["TicketOptions"][];
        };
        OrderPaid: {
            amount: components["schemas"]["Money"];
            method: components["schemas"]["Method"];
        };
        OrderPayment: {
            amount: components["schemas"]["Money"];
            captured: components["schemas"]["Money"];
            /** @description Why the last attempt was declined. */
            declined?: string | null;
            /** @description The exchange whose difference this paid. */
            exchange?: string | null;
            /** @description For payments by the provider. */
            id?: string | null;
            kind?: components["schemas"]["PaymentKind"] | null;
            /** @description `box_office`, `free` (there was nothing to pay), `imported` (paid in another ticket system, where the order's number was `reference`), `transfer`, `gift` or the payment provider's name. */
            method: string;
            /** @description Where the buyer can pay, while payment is due. */
            page?: string | null;
            pays_until?: components["schemas"]["Time"] | null;
            /** @description The `order` in the metadata that the provider has with this payment; staff only. */
            provider_order?: string | null;
            /** @description The provider's ID of the payment, or the reference of a tender. */
            reference?: string | null;
            refunded?: components["schemas"]["Money"] | null;
            /** @description `creating` (waiting for the provider), `awaiting_buyer`, `capturing` (authorized, seats are kept) or `captured`; `lapsing`, `voiding` and `voided` if it will not be paid. Until its order is paid, a transfer is `awaiting_transfer` and a gift voucher `reserved`. */
            state: string;
        };
        OrderStep: {
            at: components["schemas"]["Time"];
            /** @description ID of an API key, user or client; or `buyer` or `node`. */
            by: string;
            /** @description Current name of the key, user or client; staff only. */
            by_name?: string | null;
            exchange?: string | null;
            /** @description For `reseated`: the ticket's previous place. */
            from?: string | null;
            refund?: string | null;
            /** @description `placed`, `paid`, `declined`, `authorised`, `lapsed`, `places_taken_again`, `places_gone`, `failed`, `cancelled`, `refunding`, `refunded`, `refund_failed`, `refunded_twice`, `transferred`, `reseated`, `reissued`, `invoice_paid`, `payment_reversed`, `payout_reversed`, `method_changed`, `withdrawn`, `restored`, `exchanged`, `exchange_failed`, `returned`, `taken_back`, `charged_back`, `appeal_won`, `credit_restored`, `reduced`, `buyer_changed`, `buyer_erased` or `answers_changed`. Staff also see `resolved` (a failed task), `note_changed`, `written_off` and `write_off_undone`. */
            step: string;
            ticket?: string | null;
            to?: string | null;
            why?: string | null;
        };
        OrderedGift: {
            balance?: components["schemas"]["Money"] | null;
            /** @description The gift voucher's code; absent until the order is paid. Staff get that of its replacement, if it has one. */
            code?: string | null;
            message: string;
            value: components["schemas"]["Money"];
            withdrawal: components["schemas"]["Withdrawal"];
        };
        /** @description A season ticket that an order buys. */
        OrderedSeasonSeat: components["schemas"]["SeasonSeat"] & {
            package: string;
            package_name: string;
            season_ticket: string;
        };
        Organization: {
            created_at?: components["schemas"]["Time"] | null;
            id: string;
            /** @description Secret of its first API key. Only returned when the organization is created. */
            key?: string | null;
            name: string;
        };
        OrganizationBody: {
            name: string;
        };
        /**
         * @description Whether buyers can leave single seats empty: `off` (yes), `aisle_ok` (only at the end of a row or next to an aisle) or `strict` (no).
         * @enum {string}
         */
        OrphanRule: "off" | "aisle_ok" | "strict";
        /**
         * @description Lets staff sell before sales open (`before_sale`), after they have ended or were closed (`after_sale`), up to 500 places regardless of the limits (`group`), or places of one block, such as house seats (`blocked`).
         * @enum {string}
         */
        Override: "before_sale" | "after_sale" | "group" | "blocked";
        Owed: {
            /** Format: int64 */
            gift_vouchers: number;
            /** Format: int64 */
            refunds_due: number;
            /** Format: int64 */
            unpaid_invoices: number;
        };
        OwnCustomerRecord: {
            consents: components["schemas"]["MarketingConsent"][];
            credit: components["schemas"]["CustomerCredit"][];
            /** @description Without the staff's notes and tags, or what was merged in from records with other addresses. */
            details: components["schemas"]["CustomerDetails"];
            organization: string;
            organization_name: string;
        };
        OwnCustomerRecords: {
            records: components["schemas"]["OwnCustomerRecord"][];
        };
        Package: {
            dates: components["schemas"]["PackageDate"][];
            description: string;
            exchanges?: components["schemas"]["ExchangeRule"] | null;
            home?: components["schemas"]["PackageHome"] | null;
            id: string;
            /** Format: int32 */
            max_places_per_order: number;
            name: string;
            on_sale_from?: components["schemas"]["Time"] | null;
            on_sale_until?: components["schemas"]["Time"] | null;
            organization: string;
            prices: components["schemas"]["PackagePrice"][];
            /** @description Staff only: why it cannot be sold, even if its `state` is `on_sale`. */
            problem?: string | null;
            resale: boolean;
            /** @description Whether buyers can hold it now. */
            sale: components["schemas"]["PackageSale"];
            /** @description Staff only: how many are active. */
            season_tickets?: number | null;
            /** @description Earliest first. */
            showtimes: string[];
            state: components["schemas"]["PackageState"];
            /** Format: int64 */
            version: number;
            weights?: {
                [key: string]: number;
            } | null;
        };
        PackageDate: {
            event: string;
            /** @description The event's first image, if it has any. */
            images: components["schemas"]["EventImage"][];
            /** @description Whether it is in another venue than `home`, so that everybody gets a substitute seat. */
            other_venue: boolean;
            showtime: string;
            starts_at: components["schemas"]["Time"];
            /** @description A buyer gets and pays for only the dates that are `included`. */
            status: components["schemas"]["PackageDateStatus"];
            summary: string;
            /** @description Like `summary` and `images`, it is empty while the caller may not see the event. */
            title: string;
            venue: string;
            venue_name: string;
            zone: string;
        };
        /** @enum {string} */
        PackageDateStatus: "included" | "past" | "cancelled" | "postponed";
        /** @description The showtime on whose plan seats are chosen. */
        PackageHome: {
            plan: string;
            showtime: string;
            venue: string;
        };
        PackagePrice: {
            companion?: boolean | null;
            /** @description For the dates that are `included`, with taxes. */
            current_price: components["schemas"]["Money"];
            /** @description The ID that the tier has at `home`. */
            home_tier: string;
            /** @description As it was entered, for a ticket type of the package's own. */
            name?: string;
            /** @description For all dates. */
            price: components["schemas"]["Money"];
            /** @description The part of `price` for each of `dates`, in minor units. Empty if the package has a `problem` with its prices. */
            shares: number[];
            /** @description The same dates as single tickets, with their fees and taxes. */
            single_price: components["schemas"]["Money"];
            /** @description As it was entered; absent for the tier's default type. */
            ticket_type?: string | null;
            /** @description The ID that a hold takes as `ticket_type`; absent if the tier has no named types. */
            ticket_type_id?: string;
            ticket_type_name: string;
            tier: string;
            tier_name: string;
        };
        /** @enum {string} */
        PackageSale: "open" | "not_yet" | "over" | "unavailable";
        PackageSeats: {
            /** @description The fewest free places that each area has on any date. */
            areas: number[];
            /**
             * Format: int64
             * @description Increases when a backup is restored.
             */
            epoch: number;
            /**
             * Format: int64
             * @description The log index that `states` reflects.
             */
            index: number;
            plan: string;
            /** @description The package's `home`. */
            showtime: string;
            /** @description One digit for each seat, in the order of the plan: 0 can be had for all dates, 1 is held on one of them, 2 is sold on one, belongs to a subscriber or needs a substitute where none is left, 3 is out of use on most. */
            states: string;
            /** @description The numbers of the free seats that get a substitute on some date in this venue. */
            substituted: number[];
        };
        /** @enum {string} */
        PackageState: "draft" | "on_sale" | "closed";
        Page_ApiKey: {
            items: components["schemas"]["ApiKey"][];
            next_cursor?: string | null;
        };
        Page_BankCredit: {
            items: components["schemas"]["BankCredit"][];
            next_cursor?: string | null;
        };
        Page_Block: {
            items: components["schemas"]["Block"][];
            next_cursor?: string | null;
        };
        Page_Category: {
            items: components["schemas"]["Category"][];
            next_cursor?: string | null;
        };
        Page_Client: {
            items: components["schemas"]["Client"][];
            next_cursor?: string | null;
        };
        Page_Deed: {
            items: components["schemas"]["Deed"][];
            next_cursor?: string | null;
        };
        Page_DisputedOrder: {
            items: components["schemas"]["DisputedOrder"][];
            next_cursor?: string | null;
        };
        Page_Event: {
            items: components["schemas"]["Event"][];
            next_cursor?: string | null;
        };
        Page_ExchangeProposal: {
            items: components["schemas"]["ExchangeProposal"][];
            next_cursor?: string | null;
        };
        Page_GiftVoucher: {
            items: components["schemas"]["GiftVoucher"][];
            next_cursor?: string | null;
        };
        Page_Guest: {
            items: components["schemas"]["Guest"][];
            next_cursor?: string | null;
        };
        Page_Hold: {
            items: components["schemas"]["Hold"][];
            next_cursor?: string | null;
        };
        Page_Image: {
            items: components["schemas"]["Image"][];
            next_cursor?: string | null;
        };
        Page_Invitation: {
            items: components["schemas"]["Invitation"][];
            next_cursor?: string | null;
        };
        Page_Invoice: {
            items: components["schemas"]["Invoice"][];
            next_cursor?: string | null;
        };
        Page_ListedShowtime: {
            items: components["schemas"]["ListedShowtime"][];
            next_cursor?: string | null;
        };
        Page_LostSale: {
            items: components["schemas"]["LostSale"][];
            next_cursor?: string | null;
        };
        Page_Mail: {
            items: components["schemas"]["Mail"][];
            next_cursor?: string | null;
        };
        Page_Member: {
            items: components["schemas"]["Member"][];
            next_cursor?: string | null;
        };
        Page_Message: {
            items: components["schemas"]["Message"][];
            next_cursor?: string | null;
        };
        Page_Operator: {
            items: components["schemas"]["Operator"][];
            next_cursor?: string | null;
        };
        Page_Order: {
            items: components["schemas"]["Order"][];
            next_cursor?: string | null;
        };
        Page_OrderLetter: {
            items: components["schemas"]["OrderLetter"][];
            next_cursor?: string | null;
        };
        Page_Organization: {
            items: components["schemas"]["Organization"][];
            next_cursor?: string | null;
        };
        Page_Package: {
            items: components["schemas"]["Package"][];
            next_cursor?: string | null;
        };
        Page_Plan: {
            items: components["schemas"]["Plan"][];
            next_cursor?: string | null;
        };
        Page_RecordedScan: {
            items: components["schemas"]["RecordedScan"][];
            next_cursor?: string | null;
        };
        Page_Reservation: {
            items: components["schemas"]["Reservation"][];
            next_cursor?: string | null;
        };
        Page_SeasonTicket: {
            items: components["schemas"]["SeasonTicket"][];
            next_cursor?: string | null;
        };
        Page_Showtime: {
            items: components["schemas"]["Showtime"][];
            next_cursor?: string | null;
        };
        Page_Task: {
            items: components["schemas"]["Task"][];
            next_cursor?: string | null;
        };
        Page_Ticket: {
            items: components["schemas"]["Ticket"][];
            next_cursor?: string | null;
        };
        Page_Till: {
            items: components["schemas"]["Till"][];
            next_cursor?: string | null;
        };
        Page_TillPosting: {
            items: components["schemas"]["TillPosting"][];
            next_cursor?: string | null;
        };
        Page_Venue: {
            items: components["schemas"]["Venue"][];
            next_cursor?: string | null;
        };
        Page_Voucher: {
            items: components["schemas"]["Voucher"][];
            next_cursor?: string | null;
        };
        Page_WaitlistEntry: {
            items: components["schemas"]["WaitlistEntry"][];
            next_cursor?: string | null;
        };
        Page_Webhook: {
            items: components["schemas"]["Webhook"][];
            next_cursor?: string | null;
        };
        Page_WebhookDelivery: {
            items: components["schemas"]["WebhookDelivery"][];
            next_cursor?: string | null;
        };
        Party: {
            /** @description Up to 8 lines. */
            address?: string;
            /** @description An ISO 3166 code such as `DE`. By default it follows from the last line of the address or from the VAT ID; failing that, the seller's is the venue's and the buyer's is the seller's. */
            country?: string | null;
            name: string;
            /** @description A VAT ID with its country prefix, or a national tax number. */
            tax_id?: string;
        };
        /** @description The number of waiting entries that want a given number of tickets. */
        PartyDemand: {
            /** Format: int32 */
            entries: number;
            /** Format: int32 */
            quantity: number;
        };
        PassLink: {
            /** @description Open this URL in the holder's browser. Anyone who has it can add the ticket to a wallet. */
            url: string;
        };
        /** @description The order, with the transferred ticket's new token. */
        PassedOn: components["schemas"]["Order"] & {
            /** @description The ticket's new token, to give to the new holder. */
            token: string;
        };
        /** @description Returned to holders who transfer a ticket but cannot see its order. */
        PassedOnAgain: {
            /** @description The ticket's new token, to give to the new holder. */
            token: string;
        };
        /** @description A device that can sign in without a password. */
        Passkey: {
            added_at: components["schemas"]["Time"];
            id: string;
            name: string;
            used_at?: components["schemas"]["Time"] | null;
        };
        PasskeyBody: {
            /** @description The result of `navigator.credentials.get` as `toJSON()` returns it (`AuthenticationResponseJSON`). */
            credential: Record<string, never>;
        };
        PasswordBody: {
            /** @description The current password. */
            current: string;
            /** @description The new password: at least 10 characters. */
            new: string;
        };
        /** @description Why the account cannot charge. */
        PaymentAccountProblem: {
            reason: string;
            since: components["schemas"]["Time"];
        };
        /** @description Each alert is absent unless it applies. */
        PaymentAlerts: {
            account_problem?: components["schemas"]["PaymentAccountProblem"] | null;
            /** @description Whether new orders are paid to the organization's own Stripe account, and not to the cluster's provider. */
            own_account: boolean;
            refunds_awaiting_balance?: components["schemas"]["RefundsAwaitingBalance"] | null;
            refusals?: components["schemas"]["PaymentRefusals"] | null;
        };
        /** @description `box_office` (staff only), `free` (for orders that cost nothing, or that gift vouchers cover), `transfer` (to the organization's bank account), or the name of the payment provider, such as `mock`. */
        PaymentBody: {
            /** @description The codes of up to five gift vouchers, which pay as much of the total as their balances cover. */
            gift_vouchers?: string[];
            kind?: components["schemas"]["BoxOfficeKind"] | null;
            /**
             * @example mock
             * @example box_office
             */
            method: string;
            /** @description For the provider: where to send the buyer afterwards; a page of this cluster. `{PAYMENT_STATUS_TOKEN}` in it is replaced with a token for `GET /api/v1/payment-status`. */
            return_url?: string | null;
            /** @description At the box office, instead of `kind`. */
            tenders?: components["schemas"]["TenderBody"][] | null;
            /** @description For the provider: the payment token that the buyer's browser received, if any; otherwise the buyer pays on the provider's page. */
            token?: string | null;
        };
        /** @description Open tasks for the payment provider, and what stops payments and refunds. */
        PaymentFigures: {
            /**
             * Format: int64
             * @description Organizations whose account cannot charge.
             */
            cannot_charge: number;
            /**
             * Format: int64
             * @description Failed, and still being retried.
             */
            failing: number;
            /** Format: int64 */
            pending: number;
            /**
             * Format: int64
             * @description Refunds that the provider holds back until the account's balance covers them.
             */
            refunds_awaiting_balance: number;
            /**
             * Format: int64
             * @description Payments that the provider has refused to start, since it last started one for the same organization.
             */
            refusals: number;
            /**
             * Format: int64
             * @description No longer retried: staff must decide.
             */
            stuck: number;
        };
        /**
         * @description How a payment at the box office was made.
         * @enum {string}
         */
        PaymentKind: "cash" | "comp" | "card" | "transfer" | "invoice" | "gift" | "register";
        PaymentMethod: {
            /** @description The value to send as `payment.method` of an order. Absent if online payment is not available. */
            method?: string | null;
            /** @description Whether nothing can be booked, because the cluster was restored or replaced. */
            sales_closed: boolean;
            /** @description Whether Stripe is in test mode, where no money moves. */
            test: boolean;
            /** @description Whether the organization offers bank transfers. A hold may still be too close to its showtime for one. */
            transfer: boolean;
        };
        PaymentOptions: {
            /** @description Whether the checkout should offer a box for marketing e-mails. */
            asks_for_consent?: boolean;
            /** @description The signed-in buyer's credit, to send as `gift_vouchers`. */
            credit?: components["schemas"]["CustomerCredit"][];
            discount?: components["schemas"]["Money"] | null;
            due: components["schemas"]["Money"];
            /** @description Only the gift vouchers that are needed. */
            gifts: components["schemas"]["GiftShare"][];
            receipt: components["schemas"]["Receipt"];
            /** @description Whether the organization has issued gift vouchers. */
            takes_gifts: boolean;
            total: components["schemas"]["Money"];
            transfer?: components["schemas"]["OfferedTransfer"] | null;
            waiver?: components["schemas"]["Waiver"] | null;
        };
        PaymentOptionsBody: {
            /** @description The codes of up to five gift vouchers. */
            gift_vouchers?: string[];
            holds: string[];
            /** @description A voucher's code, as when creating an order. */
            voucher?: string | null;
            waiver?: components["schemas"]["Waiver"] | null;
        };
        /** @description The payments that the provider has refused to start since it last started one. Their orders have failed. */
        PaymentRefusals: {
            /** Format: int32 */
            count: number;
            first_at: components["schemas"]["Time"];
            last_at: components["schemas"]["Time"];
            /** @description The provider's reason for the latest refusal. */
            reason: string;
        };
        PaymentStatus: {
            /** @description The buyer's masked e-mail address, such as `a•••@example.com`. Absent if it was erased. */
            email?: string | null;
            /** @description The order's state: `pending`, `paid`, `partly_refunded`, `refunded`, `cancelled` or `failed`. */
            state: string;
        };
        PayoutBody: {
            refund: string;
            tenders: components["schemas"]["TenderBody"][];
        };
        PendingChange: {
            by_name?: string | null;
            choice?: components["schemas"]["BuyerChoice"] | null;
            /** @description When it takes effect. */
            due_at: components["schemas"]["Time"];
            id: string;
            refunds: components["schemas"]["CancellationRefunds"];
            showtimes: components["schemas"]["PendingShowtime"][];
            /** @description False once it has begun to take effect. */
            undoable: boolean;
        };
        PendingChanges: {
            changes: components["schemas"]["PendingChange"][];
            /** @description Cluster time, for a countdown. */
            now: components["schemas"]["Time"];
        };
        PendingShowtime: {
            event: string;
            id: string;
            new_starts_at: components["schemas"]["Time"];
            new_state: components["schemas"]["ShowtimeState"];
            starts_at: components["schemas"]["Time"];
            title: string;
            zone: string;
        };
        /**
         * @description What a fee or a question applies to.
         * @enum {string}
         */
        Per: "ticket" | "order";
        /** @description A place with a ticket type. */
        PlaceAsType: {
            id: string;
            /** @example child */
            ticket_type?: string | null;
        };
        PlaceCounts: {
            /** Format: int32 */
            blocked: number;
            /** Format: int32 */
            free: number;
            /** Format: int32 */
            held: number;
            /** Format: int32 */
            sold: number;
        };
        /** @description A summary of a seating plan. Its seats are in the geometry. */
        Plan: {
            areas: number;
            categories: string[];
            created_at?: components["schemas"]["Time"] | null;
            /** @description Identifies the content of the plan. */
            hash: string;
            /** @description Absent in a preview. */
            id?: string | null;
            name: string;
            organization: string;
            /**
             * Format: int32
             * @description Number of seats plus the capacity of all areas.
             */
            places: number;
            preview?: components["schemas"]["PlanPreview"] | null;
            seats: number;
            sections: components["schemas"]["SectionSummary"][];
            venue: string;
            /** @description After an import: what was changed or unclear in the file. Otherwise: problems in the plan, such as two seats with the same label in plans from older versions. Absent if there are none. */
            warnings?: string[] | null;
        };
        /** @description An area of unnumbered places, or a decorative shape without places. */
        PlanArea: {
            /**
             * Format: int32
             * @description Number of places; 0 for a shape.
             */
            capacity: number;
            /**
             * Format: int32
             * @description Index of the category; null for a shape.
             */
            category?: number | null;
            id: string;
            name: string;
            /** Format: int32 */
            section: number;
            /** @description Outline and style as in the imported plan, with an absolute position. */
            shape: Record<string, never>;
        };
        PlanCategory: {
            /** @description `#rrggbb`. */
            color: string;
            name: string;
        };
        /** @description The effects of moving a showtime to another plan. Lists have up to a thousand places; the numbers are exact. */
        PlanMove: {
            /** @description Areas that are missing, too small or in another price tier in the new plan. */
            areas: components["schemas"]["UsedArea"][];
            /** @description Places that are missing in the new plan. */
            lost: components["schemas"]["UsedPlace"][];
            lost_count: number;
            moved: components["schemas"]["UsedPlace"][];
            /** @description Number of places with a new ID or label. */
            moved_count: number;
            /** @description Whether the showtime can be moved. */
            possible: boolean;
            /** @description Places that would be in another price tier. */
            repriced: components["schemas"]["UsedPlace"][];
            repriced_count: number;
            /** @description Number of held, sold and blocked seats whose ID and label stay the same. */
            unchanged: number;
        };
        PlanMoved: components["schemas"]["Showtime"] | components["schemas"]["PlanMove"];
        /** @description A numbered seat. Its position in `places` is its number in the live feed and in binary formats. */
        PlanPlace: {
            /** @description `wheelchair`, `companion`, `restricted_view` or `aisle`; absent if there are none. */
            attributes?: string[];
            /** Format: int32 */
            category: number;
            /** @description The seat's ID, which is used to hold the seat. */
            id: string;
            /** @description Section, row and number. */
            label: string;
            /** @description Number or letter of the seat. */
            number: string;
            /** Format: int32 */
            row: number;
            /** Format: double */
            x: number;
            /** Format: double */
            y: number;
        };
        /** @description Additional details in a preview. */
        PlanPreview: {
            /** @description Number of seats by attribute. */
            attributes: {
                [key: string]: number;
            };
            /** @description Number of places by category. */
            categories: components["schemas"]["CategorySummary"][];
            /** @description Groups of adjacent seats as `[first, length]`, in ascending order. */
            runs: number[][];
        };
        /** @description A row. Its places are `first` to `first + len - 1`. */
        PlanRow: {
            /** Format: int32 */
            first: number;
            label: string;
            /** Format: int32 */
            len: number;
            /** Format: int32 */
            section: number;
        };
        PlanSection: {
            id: string;
            name: string;
        };
        /** @description Coordinates in the plan's unit of length. */
        Point: {
            /** Format: double */
            x: number;
            /** Format: double */
            y: number;
        };
        PointBody: {
            /** Format: double */
            x: number;
            /** Format: double */
            y: number;
        };
        PostingCorrection: {
            at: components["schemas"]["Time"];
            by_name?: string | null;
            /** @description The ID of the posting that made the correction. */
            id: string;
            /** @description `reversed` or `method_changed`. */
            kind: string;
            reason: string;
        };
        PriceDefaults: {
            fees: components["schemas"]["Fee"][];
            taxes: components["schemas"]["Tax"][];
        };
        /** @description Prices for some categories of the plan: either a `price`, or several `ticket_types`. The default ticket type is the first that is not hidden, is not for companions and has no quota. */
        PriceTier: {
            /** @description Names of the plan's categories in this tier. */
            categories: string[];
            /** @description Prices that replace `price` for a limited time, earliest end first. */
            early_prices?: components["schemas"]["EarlyPrice"][];
            fees?: components["schemas"]["Money"] | null;
            /** @description Unique within the showtime. */
            id: string;
            name: string;
            price?: components["schemas"]["Money"] | null;
            /** @description Several ticket types, instead of `price`. */
            ticket_types?: components["schemas"]["TicketType"][] | null;
        };
        /** @description Places in an area with their price. */
        PricedArea: components["schemas"]["PricedTicket"] & {
            area: string;
            label: string;
            /** Format: int32 */
            quantity: number;
        };
        PricedPlace: components["schemas"]["PricedTicket"] & {
            /** @description `wheelchair`, `companion`, `restricted_view` or `aisle`. */
            attributes?: string[];
            id: string;
            /** @description Section, row and number. */
            label: string;
        };
        PricedTicket: {
            discount?: components["schemas"]["Money"] | null;
            fees: components["schemas"]["Money"];
            /** @description The price before discounts. */
            price: components["schemas"]["Money"];
            tax?: components["schemas"]["Money"] | null;
            /** @description ID of the ticket type; absent if the tier has only one. */
            ticket_type?: string | null;
            /** @description In an active hold, the ticket types that this place can have; absent if there is no choice. */
            ticket_types?: components["schemas"]["TicketTypeChoice"][];
            tier: string;
        };
        /** @description Problem details (RFC 9457). Which of the optional members there are depends on `code`; its page, `type`, describes them. */
        Problem: {
            areas?: components["schemas"]["NamedPlace"][];
            /** @enum {string} */
            code: "malformed-request" | "token-missing" | "token-invalid" | "token-expired" | "role-required" | "sign-in-failed" | "code-missing" | "second-factor-required" | "cross-origin" | "not-found" | "changes-gone" | "method-not-allowed" | "not-acceptable" | "request-timeout" | "seats-taken" | "not-enough-places" | "seats-available" | "already-waiting" | "orphan-seat" | "not-on-sale" | "voucher-used-up" | "conflict" | "hold-expired" | "precondition-failed" | "too-large" | "unsupported-media-type" | "idempotency-key-reused" | "too-many-places" | "too-many-for-buyer" | "amount-too-small" | "answer-wrong" | "invalid-plan" | "invalid-image" | "rule-violated" | "rate-limited" | "queue-required" | "address-limit" | "proof-required" | "voucher-invalid" | "internal" | "provider-unreachable" | "wallet-unreachable" | "no-leader" | "no-majority" | "node-behind" | "outcome-unknown" | "disk-full";
            column?: string;
            detail: string;
            errors?: {
                detail?: string;
                in?: string;
                pointer?: string;
            }[];
            event?: string;
            free?: number;
            /** Format: date-time */
            from?: string;
            has?: number;
            hold?: string;
            line?: number;
            lost?: components["schemas"]["NamedPlace"][];
            max?: number;
            missing?: components["schemas"]["Gap"][];
            pointer?: string;
            question?: string;
            /** @description Which rule refused, such as `hold-released`. */
            reason?: string;
            repriced?: components["schemas"]["NamedPlace"][];
            request_id: string;
            scope?: string;
            seats?: components["schemas"]["NamedPlace"][];
            showtime?: string;
            status: number;
            suggestion?: components["schemas"]["NamedPlace"][];
            ticket?: number | null;
            title: string;
            type: string;
            version?: number;
            word?: string;
        };
        PromoterLink: {
            /** @description Null if there is none. Its token follows the `#`. */
            url?: string | null;
        };
        /**
         * @description The proof of work that is required to join the queue, or for each hold while the queue is off.
         * @enum {string}
         */
        ProofOfWork: "off" | "normal" | "hard";
        ProposedArea: {
            area: string;
            /** Format: int32 */
            quantity: number;
            ticket_type?: string | null;
        };
        /** @description The body with which to hold the places. */
        ProposedHold: {
            areas: components["schemas"]["ProposedArea"][];
            places: components["schemas"]["ProposedSeat"][];
            replaces?: components["schemas"]["ReplacedTickets"] | null;
        };
        ProposedSeat: {
            id: string;
            ticket_type?: string | null;
        };
        /** @description A browser's `PushSubscription` as `toJSON()` returns it. */
        PushSubscription: {
            endpoint: string;
            keys: components["schemas"]["PushSubscriptionKeys"];
            /** @description The `applicationServerKey` it was created with, in base64url. */
            server_key: string;
        };
        /** @description Encryption keys in base64url. */
        PushSubscriptionKeys: {
            auth: string;
            p256dh: string;
        };
        Question: {
            /** @description The possible answers, if `kind` is `choice`; at least two. */
            choices?: string[];
            /** @description Unique in the event. */
            id: string;
            kind?: components["schemas"]["AnswerKind"];
            /** @description Whether the question is asked once per order or for each ticket. */
            per?: components["schemas"]["Per"];
            /** @description Whether an answer is required, except at the box office. */
            required?: boolean;
            text: string;
        };
        Queue: {
            draw: components["schemas"]["QueueDraw"];
            gathers_at?: components["schemas"]["Time"] | null;
            now: components["schemas"]["Time"];
            opens_at?: components["schemas"]["Time"] | null;
            /**
             * Format: int32
             * @description Seconds to wait before polling again.
             */
            refresh_seconds: number;
            state: components["schemas"]["QueueState"];
            /** @description Whether there is a members' line. */
            takes_code: boolean;
            ticket?: components["schemas"]["QueueTicket"] | null;
            tiers: components["schemas"]["QueueTier"][];
            /** Format: int32 */
            waiting: number;
        };
        QueueControl: {
            /** Format: int32 */
            admitted: number;
            /**
             * Format: int32
             * @description How many more people are likely to get seats.
             */
            enough_for: number;
            /**
             * Format: int32
             * @description The percentage of `pace` that the cluster's load currently allows.
             */
            health: number;
            /**
             * Format: int32
             * @description The number of people who are currently admitted.
             */
            inside: number;
            /** Format: int32 */
            members_waiting: number;
            /** Format: int32 */
            partners_places: number;
            /** Format: int32 */
            per_minute: number;
            queue?: components["schemas"]["Queue"] | null;
            settings: components["schemas"]["QueueSettings"];
            under_attack: boolean;
        };
        QueueDraw: {
            /** Format: int32 */
            members: number;
            /**
             * Format: int32
             * @description The number of people who took part in the draw of the public line.
             */
            public: number;
            /** @description Revealed after the draw. */
            seed?: string | null;
            /** @description SHA-256 of the seed's text. */
            seed_hash: string;
        };
        /** @description Totals over the queues that people can currently join. */
        QueueFigures: {
            /**
             * Format: int64
             * @description People who have been admitted and may buy now.
             */
            inside: number;
            /** Format: int64 */
            open: number;
            /**
             * Format: int64
             * @description People who have not been admitted yet.
             */
            waiting: number;
        };
        QueueSettings: {
            /** @default false */
            enabled: boolean;
            /**
             * Format: int32
             * @description How many minutes before sales open people can join.
             * @default 30
             */
            gather_minutes: number;
            /** @default  */
            members_code: string;
            /**
             * Format: int32
             * @description The percentage of admissions that goes to the members' line.
             * @default 50
             */
            members_share: number;
            /**
             * Format: int32
             * @description The most people to admit per minute.
             * @default 600
             */
            pace: number;
            /**
             * Format: int32
             * @description The percentage of the showtime's places that API keys and OAuth clients together may take without queueing.
             * @default 10
             */
            partners_share: number;
            /** @default false */
            paused: boolean;
            /**
             * Format: int32
             * @default 50
             */
            per_address: number;
            /** @default off */
            proof: components["schemas"]["ProofOfWork"];
            /**
             * Format: int32
             * @default 600
             */
            turn_seconds: number;
        };
        /** @enum {string} */
        QueueState: "off" | "early" | "gathering" | "moving" | "paused" | "all_held" | "sold_out" | "closed";
        QueueTicket: {
            /** Format: int32 */
            ahead?: number | null;
            /** @description `public` or `members`. */
            line: string;
            /**
             * Format: int32
             * @description The estimated wait in minutes at the current speed; absent if it cannot be estimated.
             */
            minutes?: number | null;
            /**
             * Format: int32
             * @description The ticket's number, in order of joining.
             */
            number: number;
            /**
             * Format: int32
             * @description The ticket's position, in order of admission.
             */
            place?: number | null;
            state: components["schemas"]["QueueTicketState"];
            /** @description The value to send in `X-Queue-Ticket`. */
            token: string;
            /** @description Whether the people ahead are likely to take all seats. */
            unlikely: boolean;
            until?: components["schemas"]["Time"] | null;
        };
        /** @enum {string} */
        QueueTicketState: "gathering" | "waiting" | "admitted" | "lapsed";
        QueueTier: {
            /** Format: int32 */
            free: number;
            /** Format: int32 */
            held: number;
            name: string;
        };
        /** @description Local times at the venue. If both are the same, there are no quiet hours. */
        QuietHours: {
            /** @example 21:00 */
            from: string;
            /**
             * @description At most 16 hours after `from`.
             * @example 08:00
             */
            until: string;
        };
        /** @description Whether the node is ready for traffic. */
        Readiness: {
            cluster_time?: components["schemas"]["Time"] | null;
            ready: boolean;
            /** @description Why it is not ready: `draining`, `not-joined`, `damaged`, `no-leader`, `removed`, `behind`, `stopped`. */
            reasons: string[];
            /** @description IDs of the cluster secrets that are valid on this node, newest first. They reveal nothing about the secrets. */
            secrets: string[];
        };
        /** @description `total` is exactly `subtotal` − `discount` + `fees` + those `taxes` that are not `included`. */
        Receipt: {
            discount: components["schemas"]["Money"];
            /** @description By name. Fees of price tiers without a name are listed as `Fees`. */
            fees: components["schemas"]["ReceiptFee"][];
            /** @description Whether staff have waived the fees of any of the tickets; absent if not. */
            fees_waived?: boolean;
            /** @description `discount` by its reasons; absent if there is none. */
            reductions?: components["schemas"]["Reduction"][];
            /** @description Prices before discounts. */
            subtotal: components["schemas"]["Money"];
            taxes: components["schemas"]["ReceiptTax"][];
            total: components["schemas"]["Money"];
        };
        /** @description The sum of all fees with the same name. */
        ReceiptFee: {
            amount: components["schemas"]["Money"];
            name: string;
        };
        /** @description The sum of one tax. */
        ReceiptTax: {
            amount: components["schemas"]["Money"];
            /**
             * Format: int32
             * @description Tax rate in hundredths of a per cent.
             */
            basis_points: number;
            /** @description Whether prices and fees already include it. If so, it is not added to the total. */
            included: boolean;
            name: string;
        };
        RecordedScan: {
            /** @description When the scan was made. */
            at: components["schemas"]["Time"];
            /** @description ID of the API key, user or OAuth client that scanned the ticket. */
            by?: string | null;
            gate: string;
            ok: boolean;
            /** @description When it was recorded: later than `at` if the door was offline. */
            recorded_at: components["schemas"]["Time"];
            /** @description The showtime the door was scanning for. */
            showtime: string;
            /** @description The result that the scanning device was given, such as `admitted`. */
            verdict: string;
            way: components["schemas"]["Way"];
        };
        /**
         * RecoveryCodeList
         * @description Codes that replace the authenticator app. Each works once.
         */
        RecoveryCodes: {
            recovery_codes: string[];
        };
        /** @description The part of a discount that has one reason. */
        Reduction: {
            amount: components["schemas"]["Money"];
            /** @description The code of a voucher. */
            code?: string | null;
            /** @description `voucher`, `package`, `free_places`, `waived_difference`, `price_promise` or `other`. Treat any further reason as `other`. */
            reason: string;
        };
        Refund: {
            amount: components["schemas"]["Money"];
            asked_at: components["schemas"]["Time"];
            charged_back?: components["schemas"]["Money"] | null;
            /** @description The amounts that were credited to gift vouchers immediately. `state` only describes the rest of the refund. */
            credited?: components["schemas"]["GiftCredit"][];
            deducted?: components["schemas"]["Money"] | null;
            /** @description The exchange whose lower price this is. */
            exchange?: string | null;
            id: string;
            /** @description Whether the organization keeps the fees. */
            keeps_fees: boolean;
            /** @description How staff paid the refund out. */
            paid_out?: components["schemas"]["Tender"][];
            /** @description This is the part of that refund which goes to another payment. */
            part_of?: string | null;
            reason: string;
            /** @description True if the tickets were returned and have been sold again. */
            resale?: boolean | null;
            /** @description `pending`, `sent` (to the provider), `done`, or `failed` (staff must resolve it). */
            state: string;
            /** @description The refunded tickets; empty with `exchange` or `part_of`, or if money arrived for which none were issued. */
            tickets: string[];
            /** @description True if the refund stays `pending` until staff pay it out. */
            to_pay_out?: boolean | null;
        };
        RefundBody: {
            /**
             * @description Whether the organization keeps the fees. Ignored for buyers, for whom the event's refund rule decides.
             * @default false
             */
            keep_fees: boolean;
            /** @default  */
            reason: string;
            /**
             * @description IDs of the tickets; by default all valid ones.
             * @default []
             */
            tickets: string[];
            /**
             * @description Refund to a gift voucher instead of in money: vouchers get back what they paid, and the rest becomes the customer's own credit.
             * @default false
             */
            to_gift_voucher: boolean;
        };
        RefundOption: {
            keep_fees: boolean;
            until?: components["schemas"]["Time"] | null;
        };
        RefundPreview: {
            amount: components["schemas"]["Money"];
            returned: components["schemas"]["ExchangeReturn"];
        };
        /** @description When buyers can get a refund without asking staff. */
        RefundRule: {
            /** @description Whether the organization keeps the fees. */
            keep_fees?: boolean;
            /** @description Refunds close this many minutes before the showtime starts. */
            until_minutes_before_start: number;
        };
        /** @description Refunds that Stripe holds back until the account's balance covers them. */
        RefundsAwaitingBalance: {
            /** @description One sum for each currency. */
            amounts: components["schemas"]["Money"][];
            /** @description Whether any of them is at the cluster's account, which only the operator can top up. */
            at_cluster_account: boolean;
            /** Format: int32 */
            count: number;
            /** @description The orders of the five oldest. */
            orders: string[];
            since: components["schemas"]["Time"];
        };
        RefundsBody: {
            /**
             * @description Whether the organization keeps the fees.
             * @default false
             */
            keep_fees: boolean;
            /**
             * @description Shown on receipts.
             * @default
             */
            reason: string;
        };
        RefundsByState: {
            done: number;
            failed: number;
            pending: number;
            sent: number;
            /** @description How many of the pending refunds staff have to pay out. */
            to_pay_out: number;
        };
        ReissueBody: {
            /** @description The tickets that get new codes; by default all valid tickets of the order. */
            tickets?: string[];
        };
        ReleasedHold: {
            id: string;
            state: components["schemas"]["HoldState"];
        };
        /** @description The tickets that a hold is to replace in an exchange. They do not count against a quota, and their hidden ticket types can be held. A hold that needs this can only be used to exchange tickets of that order. */
        ReplacedTickets: {
            order: string;
            tickets: string[];
        };
        Report: {
            by: components["schemas"]["ReportBy"];
            /** Format: int64 */
            index: number;
            /** @description One for each currency. */
            sections: components["schemas"]["ReportSection"][];
            time_zone: string;
        };
        /** @enum {string} */
        ReportBy: "event" | "showtime" | "day" | "tier" | "ticket_type" | "tax" | "method" | "channel" | "person" | "voucher" | "reason";
        /** @enum {string} */
        ReportEvery: "day" | "week";
        /** @description The showtime's current capacity and attendance, regardless of the report's index. */
        ReportHouse: {
            /** Format: int32 */
            admitted: number;
            /** Format: int32 */
            places: number;
            /** Format: int32 */
            sold: number;
        };
        ReportRow: {
            figures: components["schemas"]["Figures"];
            house?: components["schemas"]["ReportHouse"] | null;
            /** @description What the row is for, depending on `by`: an ID, a day, a name, a rate in basis points, a method (or `mixed`, `none`) or a channel. Empty for the row of sales without such a value. */
            key: string;
            name: string;
            starts_at?: components["schemas"]["Time"] | null;
            zone?: string | null;
        };
        ReportSchedule: {
            every: components["schemas"]["ReportEvery"];
            language: string;
            time_zone: string;
            /** @description Up to 10 e-mail addresses; an empty list turns the reports off. */
            to: string[];
        };
        ReportSection: {
            currency: string;
            money?: components["schemas"]["MoneyReport"] | null;
            rows: components["schemas"]["ReportRow"][];
            total: components["schemas"]["Figures"];
        };
        RequestedSnapshot: {
            requested_at: components["schemas"]["Time"];
        };
        ResaleOption: {
            /** @description The amount refunded if the place is resold. */
            amount: components["schemas"]["Money"];
        };
        /** @description The tickets to move. Either all of them are moved, or none. */
        ReseatBody: {
            moves: components["schemas"]["Move"][];
        };
        /** @description The tickets with their new places. */
        Reseated: {
            tickets: components["schemas"]["Ticket"][];
        };
        ResendBody: {
            /** @description ID of the change to send again. Without it, the oldest 10,000 deliveries that failed are sent again. */
            change?: string | null;
        };
        Reservation: {
            by?: string | null;
            customer?: string | null;
            email: string;
            hold: components["schemas"]["Hold"];
            language?: string | null;
            made_at: components["schemas"]["Time"];
            /** Format: int32 */
            minutes_before?: number | null;
            name: string;
            note: string;
            phone?: string | null;
            starts_at: components["schemas"]["Time"];
            title: string;
            /** @description The holds of the other reservations of the same sale. */
            together?: string[];
            waiver?: components["schemas"]["Waiver"] | null;
            zone: string;
        };
        ReservationBody: {
            /** @description By default, the customer is found or created by the e-mail address, or else by name and phone number. */
            customer?: string | null;
            /** @description Where to send a confirmation and a reminder. */
            email?: string;
            hold: string;
            language?: string | null;
            /**
             * Format: int32
             * @description Instead of `until`: minutes before the show; 60 by default.
             */
            minutes_before?: number | null;
            /** @description Further holds of the same sale. Each becomes a reservation with these details. */
            more_holds?: string[];
            /** @description The hold of a reservation that moves to `hold`. It is released, and hands on its voucher and its waiver. */
            moves?: string | null;
            name: string;
            note?: string;
            phone?: string | null;
            until?: components["schemas"]["Time"] | null;
            waiver?: components["schemas"]["Waiver"] | null;
        };
        ReservationPreview: {
            /** @description For all the holds as one order. */
            receipt: components["schemas"]["Receipt"];
            waiver?: components["schemas"]["Waiver"] | null;
        };
        ResetBody: {
            /** Format: email */
            email: string;
        };
        /** @description The outcome of a task, as determined by staff. */
        ResolveBody: {
            /** @description Whether the operation was carried out: the payment was captured or cancelled, or the refund was made. */
            done: boolean;
            /** @description A note for the order's history. */
            note?: string;
        };
        /** @description How long buyers' personal data is kept. */
        Retention: {
            /**
             * Format: int32
             * @description Months (of 30 days) after the last showtime of an order; null to keep the data for as long as the order exists.
             */
            months?: number | null;
        };
        ReturnsBody: {
            tickets: string[];
        };
        ReversalBody: {
            reason: string;
            /** @description For a payment of an invoice: the payment that was really made. It is recorded in the same step. For a float: one `cash` tender with the whole float that the till really began with. */
            tenders?: components["schemas"]["TenderBody"][] | null;
        };
        /**
         * @description A member's role in an organization.
         * @enum {string}
         */
        Role: "scanner" | "staff" | "owner" | "box_office" | "accountant";
        /**
         * @description `letters` (A to Z without I and O, then AA, AB …) or `numbers`.
         * @enum {string}
         */
        RowLabels: "letters" | "numbers";
        /** @description The category for a range of rows. */
        RowsBody: {
            category: string;
            /** @description `#rrggbb`; chosen automatically by default. */
            color?: string | null;
            /** @description Label of the first row; by default the block's first. */
            from?: string | null;
            /** @description Label of the last row; by default the block's last. */
            to?: string | null;
        };
        Sales: {
            days: components["schemas"]["SalesDay"][];
            time_zone: string;
        };
        SalesDay: {
            /** Format: date */
            day: string;
            orders: number;
            /** @description One amount for each currency, including fees and taxes. */
            takings: components["schemas"]["Money"][];
            tickets: number;
        };
        ScanBody: {
            /** @description The content of the QR code, instead of `ticket`. */
            code?: string | null;
            gate?: string;
            /**
             * Format: int32
             * @description How many times the ticket was transferred or reissued; only with `ticket`. By default 0, but a number finds a reissued ticket unless that was transferred.
             */
            generation?: number;
            slots?: components["schemas"]["Slots"] | null;
            /** @description The ticket's number or ID, if it was typed in. */
            ticket?: string | null;
            way?: components["schemas"]["Way"];
        };
        Scanned: {
            /** @description The buyer's name, if the ticket was sold in another ticket system. Door staff can compare it with the old ticket. */
            buyer?: string | null;
            /** @description True if the code is the card of a season ticket. `replaced` then means that the card was replaced or, with `ticket`, that this evening was passed on. */
            card?: boolean | null;
            /** @description For `already_inside`: the gate at which the ticket was admitted. */
            gate?: string | null;
            /** @description Whether to let the person through. */
            ok: boolean;
            /** @description For `wrong_showtime`: the showtime that the ticket is for. */
            showtime?: string | null;
            since?: components["schemas"]["Time"] | null;
            ticket?: components["schemas"]["Ticket"] | null;
            /** @description The name of the ticket's type, such as Child, or of its tier if that has no types. */
            ticket_type_name?: string | null;
            /** @description `admitted`, `left`, `already_inside`, `not_inside`, `wrong_showtime`, `void`, `replaced` (the ticket was transferred and has a new code) or `unknown`. For codes also `unreadable` (not a ticket code) or `forged` (not signed by the organization, or with a very old key), and `issued_after_backup` (genuine, but the cluster was restored from a backup that is older than the code). With `slots`, also `too_early` and `too_late`. */
            verdict: string;
        };
        /**
         * @description What an API key is allowed to do.
         * @enum {string}
         */
        Scope: "read" | "catalogue" | "sell" | "keys" | "cluster" | "scan" | "members" | "audit";
        /** @description A page of search results. */
        SearchResult: {
            facets: components["schemas"]["Facets"];
            items: components["schemas"]["FoundEvent"][];
            next_cursor?: string | null;
            /** @description `true` if no event matches all the words, so that the results match only some of them. */
            partial: boolean;
            /** @description Number of matching events on all pages. */
            total: number;
        };
        SeasonCard: {
            /** @description The content of its QR code. Only for the buyer and for staff with the scope `sell`, once it is paid. */
            code?: string | null;
            /**
             * Format: int32
             * @description How often the card was replaced.
             */
            generation: number;
        };
        /** @description The place that a season ticket is for, as it was when it was sold. */
        SeasonSeat: {
            /** @description ID of the area; absent for numbered seats. */
            area?: string | null;
            attributes?: string[];
            label: string;
            /** @description ID of the seat; absent in areas. */
            place?: string | null;
            /** @description Absent if the tier has no named types. */
            ticket_type?: string | null;
            ticket_type_name: string;
            tier: string;
            tier_name: string;
        };
        SeasonTicket: components["schemas"]["SeasonSeat"] & {
            booking_reference: string;
            card: components["schemas"]["SeasonCard"];
            /** @description Staff only; absent for an anonymous sale. */
            customer?: string | null;
            /** @description Earliest first; empty until the order is paid. */
            evenings: components["schemas"]["Evening"][];
            exchanges?: components["schemas"]["ExchangeAllowance"] | null;
            id: string;
            /** @description The buyer's. */
            name: string;
            order: string;
            organization: string;
            package: string;
            package_name: string;
            /** @description How many more evenings the subscriber can return for resale. */
            returns_left: number;
            since: components["schemas"]["Time"];
            /** @description `pending` until the order is paid. Once it has `ended`, the seat can go to another subscriber. */
            state: components["schemas"]["SeasonTicketState"];
        };
        SeasonTicketChange: {
            /** @description `ended` or `active`. */
            state: components["schemas"]["SeasonTicketState"];
        };
        /** @enum {string} */
        SeasonTicketState: "pending" | "active" | "ended";
        /** @description Numbers of seats and of places in areas by state, over all showtimes including past ones. */
        SeatFigures: {
            /** Format: int64 */
            blocked: number;
            /** Format: int64 */
            free: number;
            /** Format: int64 */
            held: number;
            /** Format: int64 */
            sold: number;
        };
        Seats: {
            /**
             * Format: int64
             * @description Increases when a backup is restored.
             */
            epoch: number;
            /**
             * Format: int64
             * @description The log index that `states` reflects.
             */
            index: number;
            /** @description One digit for each seat, in the order of the plan: 0 free, 1 held, 2 sold, 3 blocked. */
            states: string;
        };
        /** @description Seats per row: one number for all rows, or one for each row from the front. */
        SeatsOfRows: number | number[];
        /** @description The second factor used at sign-in. */
        SecondFactor: {
            /**
             * Format: int32
             * @description Unused recovery codes, out of ten.
             */
            recovery_codes_left: number;
            set_at: components["schemas"]["Time"];
        };
        /** @description A secret for an authenticator app. */
        SecondFactorOffer: {
            /** @description The QR code for `uri`, in SVG. */
            qr: string;
            /** @description The secret in base32, to type into apps that cannot scan the QR code. */
            secret: string;
            /** @description Send this back together with a code from the app to turn on the second factor. */
            seed: string;
            /** @description `otpauth://…`, for authenticator apps. */
            uri: string;
        };
        SectionAvailability: components["schemas"]["PlaceCounts"] & {
            id: string;
            name: string;
        };
        SectionSummary: {
            id: string;
            name: string;
            /**
             * Format: int32
             * @description Number of seats in the section plus the capacity of its areas.
             */
            places: number;
        };
        /** @description Who sells the tickets. Shown in the legal notice, on every page, in the widget and in e-mails. */
        Seller: {
            /** @description Up to eight lines. */
            address: string;
            /** @description The legal name, with the legal form. */
            name: string;
            phone?: string;
            /** @description The register and the number in it. */
            register?: string;
            represented_by?: string;
            /** @description Further text for the legal notice, in the form of `texts`. */
            text?: string;
            vat_id?: string;
        };
        SendMessage: {
            audience?: components["schemas"]["Audience"];
            /** @description Further showtimes of the event. A person with tickets for several gets one message, about the first listed. */
            showtimes?: string[];
            subject: string;
            /** @description Plain text with empty lines between paragraphs. Web addresses become links. A greeting is added before it, and the date and a link to the tickets after it. */
            text: string;
        };
        /** @description The mail server or gateway accepts no messages. They are kept, and sending resumes by itself. */
        SendingPause: {
            /** @description `unreachable`, `sign_in` (the credentials are refused), `quota`, `sender` (the account may not send from this address), or `refusals` (several messages in a row were refused for another reason). */
            cause: string;
            /** @description What the server replied, without addresses and links. */
            reply: string;
            since: components["schemas"]["Time"];
            /** @description `email` or `sms`. */
            way: string;
        };
        SendingPauses: {
            /** @description Without one, e-mails stay in the outbox. */
            has_mail_server: boolean;
            /** @description Empty while everything is being sent. */
            pauses: components["schemas"]["SendingPause"][];
        };
        /** @description The showtimes in chronological order. */
        Series: {
            adjusted: components["schemas"]["AdjustedTime"][];
            showtimes: components["schemas"]["SeriesShowtime"][];
            /** @description Exceptions that did not match any showtime, perhaps because of a typo. */
            unused_exceptions: string[];
            /** @description Warnings about price tier categories that were matched to the plan's although they were spelled differently; absent if there are none. */
            warnings?: string[];
            zone: string;
        };
        SeriesBody: {
            /** Format: int32 */
            duration_minutes?: number | null;
            /** @description Additional showtimes in local time. */
            extra?: string[];
            rule?: components["schemas"]["SeriesRule"] | null;
            /**
             * Format: int32
             * @description When sales end, in minutes before the start; by default at the start.
             */
            sales_end_minutes_before?: number | null;
            /** @description What the showtimes have in common: the body of a showtime without `starts_at`, `ends_at` and `on_sale_until`. */
            showtime: Record<string, never>;
        };
        /** @description Days and times of regular showtimes. */
        SeriesRule: {
            /** @description Days (`2026-12-24`) or single showtimes (`2026-12-26T15:00`) to leave out. */
            except?: string[];
            /** @example 2026-12-01 */
            from: string;
            /** @description Local times on each day. */
            times: string[];
            /** @description Last day (inclusive). */
            until: string;
            /** @description By default every day. */
            weekdays?: components["schemas"]["Weekday"][];
        };
        SeriesShowtime: {
            ends_at?: components["schemas"]["Time"] | null;
            /** @description Absent in a preview. */
            id?: string | null;
            /** @description The start in local time, with its UTC offset. */
            local_starts_at: string;
            starts_at: components["schemas"]["Time"];
        };
        Session: {
            began_at: components["schemas"]["Time"];
            /** @description Whether it is the session of this request. */
            current: boolean;
            device: string;
            ends_at: components["schemas"]["Time"];
            id: string;
        };
        SessionStatus: {
            signed_in: boolean;
        };
        Sessions: {
            items: components["schemas"]["Session"][];
        };
        SetTimeBody: {
            /**
             * Format: int64
             * @description The `change_ms` of the preview.
             */
            change_ms: number;
        };
        Showtime: {
            choice?: components["schemas"]["BuyerChoice"] | null;
            created_at: components["schemas"]["Time"];
            doors_at?: components["schemas"]["Time"] | null;
            ends_at?: components["schemas"]["Time"] | null;
            event: string;
            /** @description In addition to the fees of the price tiers. */
            fees?: components["schemas"]["Fee"][];
            hold_ttl_seconds?: number;
            id: string;
            local_ends_at?: string | null;
            /**
             * @description The start in local time, with its UTC offset.
             * @example 2026-12-24T19:30:00+01:00
             */
            local_starts_at: string;
            max_extensions?: number;
            /**
             * Format: int32
             * @description Maximum number of places for one buyer in all active orders, by e-mail address and account; by default unlimited.
             */
            max_places_per_buyer?: number | null;
            max_places_per_order?: number;
            moved_at?: components["schemas"]["Time"] | null;
            moved_from?: components["schemas"]["Time"] | null;
            on_sale_from?: components["schemas"]["Time"] | null;
            on_sale_until?: components["schemas"]["Time"] | null;
            organization: string;
            orphan_rule?: components["schemas"]["OrphanRule"];
            /** @description The `orphan_rule` applies until this percentage of places is held or sold; 100 for always. */
            orphan_rule_until_percent?: number;
            /** @description Time for payment, during which the seats are kept. */
            payment_time_seconds?: number;
            /** @description ID of the seating plan version. When creating a showtime without numbered seats, you can give `venue` and `areas` instead. Showtimes with the same areas share a plan. */
            plan?: string | null;
            /** @description At least one, all in the same currency. */
            price_tiers: components["schemas"]["PriceTier"][];
            /** @description Current ticket prices by tier, including fees and taxes. */
            prices: components["schemas"]["TierPrices"][];
            /** @description `true` if buyers have to queue. */
            queue?: boolean | null;
            /** @description Why the showtime was cancelled, postponed or moved; shown to buyers. */
            reason?: string;
            starts_at: components["schemas"]["Time"];
            state?: components["schemas"]["ShowtimeState"];
            taxes?: components["schemas"]["Tax"][];
            tickets: components["schemas"]["TicketsLeft"];
            /** @description `true` if this is an entry slot; see the event. */
            timed_entry?: boolean | null;
            venue?: string | null;
            waitlist: components["schemas"]["WaitlistSummary"];
            /** @description Warnings about price tier categories that were matched to the plan's although they were spelled differently. Only returned when you save. */
            warnings?: string[];
            /** @description IANA time zone; by default the venue's. */
            zone?: string | null;
        };
        ShowtimeBody: {
            ends_at?: components["schemas"]["Time"] | null;
            /** @description In addition to the fees of the price tiers. */
            fees?: components["schemas"]["Fee"][];
            hold_ttl_seconds?: number;
            max_extensions?: number;
            /**
             * Format: int32
             * @description Maximum number of places for one buyer in all active orders, by e-mail address and account; by default unlimited.
             */
            max_places_per_buyer?: number | null;
            max_places_per_order?: number;
            on_sale_from?: components["schemas"]["Time"] | null;
            on_sale_until?: components["schemas"]["Time"] | null;
            orphan_rule?: components["schemas"]["OrphanRule"];
            /** @description The `orphan_rule` applies until this percentage of places is held or sold; 100 for always. */
            orphan_rule_until_percent?: number;
            /** @description Time for payment, during which the seats are kept. */
            payment_time_seconds?: number;
            /** @description ID of the seating plan version. When creating a showtime without numbered seats, you can give `venue` and `areas` instead. Showtimes with the same areas share a plan. */
            plan?: string | null;
            /** @description At least one, all in the same currency. */
            price_tiers: components["schemas"]["PriceTier"][];
            /** @description Why the showtime was cancelled, postponed or moved; shown to buyers. */
            reason?: string;
            starts_at: components["schemas"]["Time"];
            state?: components["schemas"]["ShowtimeState"];
            taxes?: components["schemas"]["Tax"][];
            /** @description IANA time zone; by default the venue's. */
            zone?: string | null;
        };
        ShowtimeChange: {
            choice?: components["schemas"]["BuyerChoice"] | null;
            /** @description From the preview. Applying needs it. */
            fingerprint?: string | null;
            /** @description The showtime whose prices were edited. Others with different prices get a warning. By default, the prices that most of them share are the usual ones. */
            prices_of?: string | null;
            refunds?: components["schemas"]["CancellationRefunds"];
            showtimes: components["schemas"]["ShowtimeEdit"][];
        };
        ShowtimeEdit: {
            id: string;
            /** @description Without it, the preview leaves out a showtime that has a warning, and applying includes it. */
            include?: boolean | null;
            /** @description A merge patch, as for updating one showtime. */
            patch: {
                [key: string]: unknown;
            };
        };
        ShowtimeFigures: {
            cancelled: boolean;
            places: components["schemas"]["PlaceCounts"];
            postponed: boolean;
            starts_at: components["schemas"]["Time"];
            /** @description Revenue from valid tickets, including fees and taxes. */
            takings: components["schemas"]["Money"];
            venue_name: string;
            zone: string;
        };
        /** @description Members as in `ShowtimeBody`, all optional. */
        ShowtimePatch: {
            ends_at?: components["schemas"]["Time"] | null;
            fees?: components["schemas"]["Fee"][];
            hold_ttl_seconds?: number;
            max_extensions?: number;
            /** Format: int32 */
            max_places_per_buyer?: number | null;
            max_places_per_order?: number;
            on_sale_from?: components["schemas"]["Time"] | null;
            on_sale_until?: components["schemas"]["Time"] | null;
            orphan_rule?: components["schemas"]["OrphanRule"];
            orphan_rule_until_percent?: number;
            payment_time_seconds?: number;
            plan?: string | null;
            price_tiers?: components["schemas"]["PriceTier"][];
            reason?: string;
            starts_at?: components["schemas"]["Time"];
            state?: components["schemas"]["ShowtimeState"];
            taxes?: components["schemas"]["Tax"][];
            zone?: string | null;
        };
        ShowtimeRefunds: {
            done_at?: components["schemas"]["Time"] | null;
            keep_fees: boolean;
            money: components["schemas"]["RefundsByState"];
            /**
             * Format: int32
             * @description Orders refunded so far.
             */
            orders: number;
            /** @description Orders still to be processed. Only the showtime's first 20,000 orders are counted. */
            orders_left: number;
            since: components["schemas"]["Time"];
            /** @description `running`, or `done` when all orders were processed. Some payments may still be on their way. */
            state: string;
            /** Format: int32 */
            tickets: number;
        };
        /**
         * @description `draft` (staff only), `on_sale` (if the event is published), `closed`, `cancelled` or `postponed` (not on sale until it has a new date).
         * @enum {string}
         */
        ShowtimeState: "draft" | "on_sale" | "closed" | "cancelled" | "postponed";
        SignInBody: {
            /** @description Code from the authenticator app or a recovery code, if the account has a second factor. */
            code?: string | null;
            email: string;
            password: string;
        };
        /** @description An amount that was received, or paid out if it is negative. */
        SignedTender: {
            /** Format: int64 */
            amount: number;
            method: components["schemas"]["Method"];
            /** @description Of a gift voucher's code only the end, because the code is as good as money. */
            reference: string;
        };
        /** @description The public part of a key. */
        SigningKey: {
            ends_at?: components["schemas"]["Time"] | null;
            /** @description The key id: `kid` in the headers of the tokens that it signs. */
            id: string;
            published_at: components["schemas"]["Time"];
            /** @description Whether new tokens are signed with it. */
            signs: boolean;
            signs_from: components["schemas"]["Time"];
        };
        SigningKeys: {
            items: components["schemas"]["SigningKey"][];
        };
        /** @description The websites that may embed the widget. */
        Sites: {
            /** @description Each is `http` or `https`, a host and an optional port, without a path or wildcards. */
            origins: string[];
        };
        /**
         * @description Makes a door serve all showtimes of the event on the same day, including those that run on past midnight. With `current`, a first entry more than 15 minutes before the ticket's slot is `too_early`, and one after its end `too_late`. `day` admits at any time.
         * @enum {string}
         */
        Slots: "current" | "day";
        SnapshotBody: {
            /** @description Damage that you have found in the backup. It is reported like that of the cluster's own verification. */
            problem?: string | null;
        };
        /** @description Attributes for some seats. */
        SpecialBody: {
            /** @description `wheelchair`, `companion`, `restricted_view` or `aisle`. */
            attributes: string[];
            row: string;
            seats: string[];
        };
        StripeAccount: {
            /** @description Stripe's ID of the account. */
            account: string;
            /** @description False if the account was replaced, and is only used for the orders that it already has. */
            current: boolean;
            mode: components["schemas"]["StripeMode"];
            /** @description False if the cluster's secret has changed and the keys must be saved again. */
            readable: boolean;
            saved_at: components["schemas"]["Time"];
            webhook_seen_at?: components["schemas"]["Time"] | null;
        };
        StripeKeys: {
            mode: components["schemas"]["StripeMode"];
            secret_key?: string | null;
            webhook_secret?: string | null;
        };
        /** @enum {string} */
        StripeMode: "test" | "live";
        StripeModeChoice: {
            mode: components["schemas"]["StripeMode"] | null;
        };
        StripeSettings: {
            accounts: components["schemas"]["StripeAccount"][];
            /** @description Whether the operator lets organizations have their own accounts. */
            available: boolean;
            /** @description The name of the cluster's provider, if it has one. */
            fallback?: string | null;
            mode?: components["schemas"]["StripeMode"] | null;
            webhook_api_version: string;
            webhook_events: string[];
            webhook_url: string;
        };
        /** @description Whether the address gets e-mails that are not about an order. */
        Subscription: {
            name: string;
            /** @description The organization that sends these e-mails. */
            organization: string;
            subscribed: boolean;
        };
        /** @description The cluster that sells instead of this one. */
        Successor: {
            nodes: string[];
            since: components["schemas"]["Time"];
        };
        Suggestion: {
            /** @description ID of the event, if the suggestion is a title. */
            event?: string | null;
            /**
             * Format: int32
             * @description Number of events that the suggestion matches.
             */
            events: number;
            kind: components["schemas"]["SuggestionKind"];
            text: string;
        };
        /**
         * @description What the suggestion refers to.
         * @enum {string}
         */
        SuggestionKind: "title" | "venue" | "city" | "category";
        /** @description Search suggestions, best match first. */
        Suggestions: {
            items: components["schemas"]["Suggestion"][];
        };
        TakeBody: {
            /** @description Code from the authenticator app. */
            code: string;
            password: string;
            /** @description The `seed` that came with the secret. */
            seed: string;
        };
        TakenJson: {
            /** @description Whether the event is about an order of this cluster. */
            known: boolean;
        };
        /** @description An operation to be carried out at the payment provider, such as a refund. */
        Task: {
            /** @description `create_intent`, `capture`, `settle` (check for a payment before cancelling), `void` or `refund`. */
            duty: string;
            id: string;
            order: string;
            refund?: string | null;
            since: components["schemas"]["Time"];
            trouble?: components["schemas"]["TaskTrouble"] | null;
        };
        /** @description Why a task has not succeeded yet. */
        TaskTrouble: {
            /** @description Whether retrying has stopped: retry or resolve the task yourself. */
            for_good: boolean;
            since: components["schemas"]["Time"];
            why: string;
        };
        /** @description Either all taxes on tickets are included in prices, or none. The same applies to taxes on fees. */
        Tax: {
            /**
             * @description Tax rate in hundredths of a per cent.
             * @example 1900
             */
            basis_points: number;
            /** @description Whether prices and fees include it; otherwise it is added. */
            included?: boolean;
            /** @description Only one tax on tickets can be VAT, and one on fees. By default the name decides. */
            kind?: components["schemas"]["TaxKind"];
            /**
             * @description Shown on receipts; unique in the showtime.
             * @example VAT
             */
            name: string;
            /** @description What is taxed; by default both tickets and fees. */
            on?: components["schemas"]["Taxed"][];
        };
        /** @enum {string} */
        TaxKind: "vat" | "levy";
        /** @enum {string} */
        TaxRounding: "per_ticket" | "per_rate";
        TaxSum: {
            /** Format: int64 */
            gross: number;
            /**
             * Format: int32
             * @description In basis points.
             */
            rate: number;
            /** Format: int64 */
            tax: number;
        };
        /**
         * @description What a tax applies to.
         * @enum {string}
         */
        Taxed: "tickets" | "fees";
        /** @description An e-mail template in one language. */
        Template: components["schemas"]["TemplateState"] & {
            changed_at?: components["schemas"]["Time"] | null;
            /** @description The built-in template. */
            original: components["schemas"]["Wording"];
            /** @description The draft, or the template in use if there is no draft. */
            wording: components["schemas"]["Wording"];
        };
        /** @description A kind of e-mail, such as the one with the tickets. */
        TemplateOccasion: {
            languages: components["schemas"]["TemplateState"][];
            occasion: string;
            /** @description Blocks that text and HTML can include: the showtimes with their seats, the amounts, the button. */
            parts: string[];
            /** @description Variables for the subject, text and HTML, used as `{{ event }}`. */
            variables: string[];
        };
        TemplatePreview: {
            from: string;
            /** @description The order used; absent for sample data. */
            order?: string | null;
            subject: string;
            text: string;
            to?: string | null;
        };
        /** @description The state of a template in one language. */
        TemplateState: {
            /** @description The error in your template. The built-in one is sent instead. */
            broken?: string | null;
            /** @description Whether there is a draft that is not published. */
            draft: boolean;
            /** @description `en`, `de` or `tr`. */
            language: string;
            /** @description Whether the organization uses its own template. */
            own: boolean;
        };
        TemplateTest: {
            /** @description ID of an order to use; by default the latest, or sample data if there are none. */
            order?: string | null;
        };
        Templates: {
            items: components["schemas"]["TemplateOccasion"][];
        };
        Tender: {
            /** Format: int64 */
            amount: number;
            method: components["schemas"]["Method"];
            reference?: string | null;
        };
        /** @description One of up to 10 parts of a payment at the box office. It is recorded in the caller's open till. */
        TenderBody: {
            /**
             * Format: int64
             * @description In minor units, before cash rounding. One tender can omit the amount, and then pays the rest.
             */
            amount?: number | null;
            method: components["schemas"]["Method"];
            /** @description The terminal's receipt number, for example; for `gift`, the voucher's code. */
            reference?: string;
        };
        TestPayment: {
            /** @description The steps up to and including the first that failed. */
            steps: components["schemas"]["TestPaymentStep"][];
        };
        TestPaymentRequest: {
            amount: components["schemas"]["Money"];
        };
        TestPaymentStep: {
            /** @description Why the step failed; absent if it succeeded. */
            failure?: string | null;
            /** @description `page`, `release`, `decline` or `refund`. */
            step: string;
        };
        /** @description Part of a title or snippet, as plain text. Escape it before you put it on a page. */
        TextPiece: {
            /** @description Whether this part matches the search words. */
            found: boolean;
            text: string;
        };
        /** @description Your own texts for the site's pages; leave one empty to use the built-in text. Texts consist of paragraphs, and of headings that start with `# `. */
        Texts: {
            /** @default  */
            accessibility: string;
            /** @default  */
            help: string;
            /** @default  */
            privacy: string;
            /** @default  */
            terms: string;
        };
        /** @description What a node reports about itself. */
        ThisNode: {
            /** Format: int64 */
            applied: number;
            /** @description The time by the machine's own clock. Missing if the node runs an older version. */
            clock?: components["schemas"]["Time"];
            /** Format: int64 */
            committed: number;
            /** @description Why the node cannot take part in the cluster; absent if it can. */
            damaged?: string | null;
            /**
             * Format: int64
             * @description Space left on the disk of the node's data folder, in bytes.
             */
            disk_free_bytes?: number | null;
            /** @description Whether the node should get no more traffic, because it is stopping or was taken out of service. */
            draining: boolean;
            id: string;
            /** Format: int64 */
            last_log: number;
            /** Format: int64 */
            log_bytes: number;
            /**
             * Format: int32
             * @description Version of the protocol between nodes.
             */
            protocol: number;
            /**
             * Format: int64
             * @description Log entries up to this index were deleted; 0 for none.
             */
            purged: number;
            /**
             * Format: int64
             * @description Requests answered since the node started.
             */
            requests: number;
            role: string;
            /**
             * Format: int32
             * @description Latest rules version that the node supports.
             */
            rules_known: number;
            /**
             * Format: int32
             * @description Rules version in use. It is raised automatically when all members support a newer one.
             */
            rules_version: number;
            /**
             * Format: int64
             * @description Log index of its latest snapshot; 0 if there is none.
             */
            snapshot: number;
            /** Format: int64 */
            sockets: number;
            /**
             * Format: int64
             * @description Size in bytes of the node's copy of the state on disk.
             */
            state_bytes: number;
            /** @description The node's request counters. Missing if the node runs an older version. */
            traffic?: components["schemas"]["NodeTraffic"];
            version: string;
        };
        /** @description A ticket for one place at one showtime. */
        Ticket: {
            /** @description ID of the area; absent for numbered seats. */
            area?: string | null;
            /** @description The content of the ticket's QR code. Only shown to its holder and to staff with the scope `sell`, and never in the JSON of an order. */
            code?: string | null;
            /** @description The entrance to use, if the seating plan names one. */
            entrance?: string | null;
            event: string;
            exchanged?: boolean | null;
            /**
             * Format: int32
             * @description How many times the ticket was transferred or reissued. Only the latest code is valid.
             */
            generation: number;
            holder?: components["schemas"]["Holder"] | null;
            id: string;
            inside_since?: components["schemas"]["Time"] | null;
            /** @description Section, row and number, or the name of the area. */
            label: string;
            left_at?: components["schemas"]["Time"] | null;
            /**
             * @description The number printed on the ticket: the order's booking reference and three more characters. It stays the same when the ticket is transferred or reissued.
             * @example K7TM-4QXP-H3D
             */
            number: string;
            order: string;
            /** @description ID of the seat; absent in areas. */
            place?: string | null;
            /** @description The current seat's price tier, if staff moved the ticket to a seat in another tier. The ticket's price did not change. */
            place_tier?: string | null;
            /** @description The ticket that this one was exchanged for. The holder's token opens that one too. */
            replaced_by?: string | null;
            /** @description For a returned ticket: `offered`, `wanted_back` or `sold`. */
            resale?: string | null;
            /** @description The season ticket that it is an evening of. */
            season_ticket?: string | null;
            seat?: components["schemas"]["TicketSeat"] | null;
            showtime: string;
            starts_at: components["schemas"]["Time"];
            /** @description `valid`, or `void` if it was refunded, exchanged or returned for resale. */
            state: string;
            /** @description ID of the ticket type; absent if the tier has only one. */
            ticket_type?: string | null;
            tier: string;
        };
        /** @description A public key as a JSON Web Key (RFC 8037). */
        TicketKey: {
            /** @description Always `Ed25519`. */
            crv: string;
            /** @description The key id, as it appears in ticket codes. */
            kid: string;
            /** @description Always `OKP`. */
            kty: string;
            /** @description Always `sig`. */
            use: string;
            /** @description The key in base64url. */
            x: string;
        };
        TicketKeys: {
            /** @description Newest first. New codes are signed with the first. */
            keys: components["schemas"]["TicketKey"][];
        };
        /** @description Options that are not available are omitted. */
        TicketOptions: {
            choice?: components["schemas"]["BuyerChoice"] | null;
            exchange?: components["schemas"]["ExchangeOption"] | null;
            /** @description The `reason` with which an exchange would be refused. */
            exchange_refused?: string | null;
            id: string;
            refund?: components["schemas"]["RefundOption"] | null;
            resale?: components["schemas"]["ResaleOption"] | null;
        };
        /** @description The current price of a ticket type. */
        TicketPrice: {
            /** @description What each further ticket costs: `total` without the fees that are charged per order. */
            further: components["schemas"]["Money"];
            /**
             * Format: int32
             * @description What is left of the quota; absent without one.
             */
            left?: number | null;
            price: components["schemas"]["Money"];
            /** @description ID of the ticket type; absent if the tier has only one. */
            ticket_type?: string | null;
            /** @description What a single ticket costs, including all fees and taxes. */
            total: components["schemas"]["Money"];
        };
        TicketSeat: {
            /** @description `wheelchair`, `companion`, `restricted_view` or `aisle`. */
            attributes?: string[];
            number: string;
            row: string;
            section: string;
        };
        /** @description A kind of ticket, such as adult, child or concession. */
        TicketType: {
            /** @description For the companion of a wheelchair user: a buyer can have one such ticket for each of their wheelchair spaces at the showtime. Staff can sell more. */
            companion?: boolean;
            /** @description Who is eligible. */
            description?: string;
            /** @description Prices that apply for a limited time, earliest end first. */
            early_prices?: components["schemas"]["EarlyPrice"][];
            /** @description Only visible to staff. Can be sold by staff, or with a voucher that unlocks it. */
            hidden?: boolean;
            /**
             * @description Unique in the tier. Use it to hold tickets of this type.
             * @example child
             */
            id: string;
            /** @description Maximum number of these tickets in a hold and in an order. */
            max_per_order?: number;
            /** @description Minimum number of these tickets, if any are bought. */
            min_per_order?: number;
            /** @example Children up to 14 */
            name: string;
            price: components["schemas"]["Money"];
            /**
             * Format: int32
             * @description The most tickets with this `id` at the showtime, in all tiers together. Give it the same in each tier.
             */
            quota?: number | null;
        };
        TicketTypeChange: {
            ticket: string;
            ticket_type: string;
        };
        TicketTypeChoice: {
            description?: string;
            id: string;
            name: string;
            /** @description With the fees and taxes of one ticket, before discounts. */
            price: components["schemas"]["Money"];
        };
        /** @description The tickets that the public can still get. It does not say whether sales are open. */
        TicketsLeft: {
            /**
             * Format: int32
             * @description How many places are left. Only for a showtime whose status is `few`.
             */
            count?: number | null;
            price_from?: components["schemas"]["Money"] | null;
            status: components["schemas"]["TicketsStatus"];
        };
        /**
         * @description `available`, `few` (less than a tenth of the places is left) or `sold_out`.
         * @enum {string}
         */
        TicketsStatus: "available" | "few" | "sold_out";
        /** @description Attendance by price tier. */
        TierAttendance: {
            /** Format: int32 */
            came: number;
            /** Format: int32 */
            inside: number;
            name: string;
            /** Format: int32 */
            tickets: number;
            tier: string;
        };
        /** @description Places in a price tier by state, with prices. */
        TierAvailability: components["schemas"]["PlaceCounts"] & {
            from?: components["schemas"]["Money"] | null;
            id: string;
            name: string;
            to?: components["schemas"]["Money"] | null;
        };
        /** @description Demand for a price tier. */
        TierDemand: {
            id: string;
            name: string;
            /**
             * Format: int32
             * @description Number of tickets wanted in this tier or in any tier.
             */
            tickets: number;
        };
        /** @description Current ticket prices in a tier. */
        TierPrices: {
            from?: components["schemas"]["Money"] | null;
            ticket_types: components["schemas"]["TicketPrice"][];
            tier: string;
            to?: components["schemas"]["Money"] | null;
        };
        Till: {
            /** Format: int64 */
            cash_step: number;
            clerk: string;
            closing?: components["schemas"]["Closing"] | null;
            currency: string;
            desk: string;
            /** Format: int64 */
            expected_cash: number;
            /** Format: int64 */
            float: number;
            /** Format: int64 */
            gifts_sold: number;
            id: string;
            methods: components["schemas"]["Flow"][];
            movements: components["schemas"]["Movement"][];
            opened_at: components["schemas"]["Time"];
            /** Format: int64 */
            rounding: number;
            /** Format: int64 */
            sales: number;
            /** @description `open` or `closed`. */
            state: string;
            taxes: components["schemas"]["TaxSum"][];
            /** Format: int64 */
            tickets_refunded: number;
            /** Format: int64 */
            tickets_sold: number;
        };
        TillBody: {
            /**
             * Format: int64
             * @description Cash is rounded to multiples of this, in minor units. Defaults to the currency's usual cash rounding.
             */
            cash_step?: number | null;
            currency: string;
            desk: string;
            /** Format: int64 */
            float: number;
        };
        /** @description Amounts are in minor units of the till's currency. */
        TillPosting: {
            at: components["schemas"]["Time"];
            /** @description The name of that order's buyer. */
            buyer?: string | null;
            /** @description Whether it is the till's float, and reversing it can correct that. */
            correctable_float: boolean;
            /** @description The gift voucher of a posting that has no order. */
            gift?: string | null;
            id: string;
            /** @description The kind of entry, for people to read. */
            label: string;
            order?: string | null;
            /** @description The reason for a correction. */
            reason?: string | null;
            /** @description Whether it takes back an earlier posting of the same kind. */
            reversal: boolean;
            /** @description Whether a later posting takes it back. */
            reversed: boolean;
            /**
             * Format: int64
             * @description The part of the cash that is due to rounding.
             */
            rounding: number;
            tenders: components["schemas"]["SignedTender"][];
            /**
             * Format: int64
             * @description The number of tickets sold.
             */
            tickets: number;
        };
        /**
         * Format: date-time
         * @description A time in RFC 3339.
         * @example 2026-12-24T18:00:00Z
         */
        Time: string;
        TokenForm: {
            /** @description Required unless the client authenticates with `Authorization: Basic`. */
            client_id?: string | null;
            client_secret?: string | null;
            code?: string | null;
            code_verifier?: string | null;
            /** @description `authorization_code`, `refresh_token` or `client_credentials`. */
            grant_type: string;
            redirect_uri?: string | null;
            refresh_token?: string | null;
            /** @description To get fewer scopes than were granted. */
            scope?: string | null;
        };
        /** @description An error as in RFC 6749, section 5.2. */
        TokenRefusal: {
            error: string;
            error_description: string;
        };
        /** @description Tokens as in RFC 6749, section 5.1. */
        Tokens: {
            access_token: string;
            /**
             * Format: int64
             * @description The access token's lifetime in seconds.
             */
            expires_in: number;
            id_token?: string | null;
            refresh_token?: string | null;
            scope: string;
            token_type: string;
        };
        /** @description Instructions for paying by bank transfer. */
        Transfer: {
            /** @description The amount still to be paid. */
            amount: components["schemas"]["Money"];
            bic: string;
            holder: string;
            iban: string;
            pay_by?: components["schemas"]["Time"] | null;
            /** @description The text of a QR code for banking apps (EPC069-12); only for euros. */
            qr?: string | null;
            /** @description The QR code as an SVG image. */
            qr_svg?: string | null;
            /** @description The amount received so far. */
            received: components["schemas"]["Money"];
            reference: string;
        };
        /** @description The ticket's new holder. */
        TransferBody: {
            email?: string;
            name: string;
            /** @description For the buyer and staff: refuses with `ticket-transferred` if the ticket has a holder already, instead of taking it from them. It has no effect until every node runs 0.5.0. */
            unless_transferred?: boolean;
        };
        Transferred: components["schemas"]["PassedOn"] | components["schemas"]["PassedOnAgain"];
        TypeBody: {
            id: string;
            quantity: number;
        };
        UndoMergeBody: {
            /**
             * @description Whether bookings lose the name, e-mail address and phone number of the one whose they are not.
             * @default false
             */
            correct_contacts: boolean;
            /**
             * @description IDs of orders and reservations since the merge that go to the one of the two who would not get them otherwise.
             * @default []
             */
            move: string[];
            /**
             * @description Whether credit goes back that an order of the other person has spent. That order then has it as `unpaid`.
             * @default false
             */
            restore_credit: boolean;
        };
        UndoMergePreview: {
            /** @description Made since the merge, oldest first. */
            bookings: components["schemas"]["BookingSinceMerge"][];
            credit: components["schemas"]["CreditSpentSinceMerge"][];
        };
        UpdatedBookings: {
            /** @description Those for a performance to come, and those on which money is owed either way. */
            orders: number;
            reservations: number;
            waitlist_entries: number;
        };
        /** @description Scans of an offline door, in any order. */
        UploadBody: {
            scans: components["schemas"]["LateScan"][];
        };
        Uploaded: {
            /** @description The number of scans that admitted somebody who should not have been admitted. */
            conflicts: number;
            /** @description The number of scans that were not recorded. Do not upload them again unchanged. */
            refused: number;
            /** @description In the order of the upload. */
            scans: components["schemas"]["UploadedScan"][];
        };
        UploadedScan: {
            gate?: string | null;
            /** @description ID of the scan; null if it could not be read. */
            id?: string | null;
            /** @description False if somebody was admitted who should not have been, or the scan was refused. */
            ok: boolean;
            since?: components["schemas"]["Time"] | null;
            /** @description The same values as for a single scan. Also `let_in_since` (this scan was valid, but another door admitted somebody with the same ticket before this scan was uploaded) and `refused` (not recorded, see `why`). */
            verdict: string;
            why?: string | null;
        };
        /** @description An area whose held, sold or blocked places cannot be moved. */
        UsedArea: {
            id: string;
            label: string;
            /**
             * Format: int32
             * @description Number of held, sold or blocked places.
             */
            used: number;
        };
        /** @description A held, sold or blocked place, and where it would move. */
        UsedPlace: {
            /** @description ID in the current plan. */
            id: string;
            label: string;
            /** @description `held`, `sold` or `blocked`. */
            state: string;
            /** @description ID in the new plan. */
            to?: string | null;
            /** @description Label in the new plan. */
            to_label?: string | null;
        };
        /** @description The token, unless sent as `Authorization: Bearer`. */
        UserinfoForm: {
            access_token?: string | null;
        };
        /** @description The seats that the customer has had most often, or else last. */
        UsualSeats: {
            labels: string[];
            /** @description The next 50 showtimes on sale that have these seats, and that the customer has not booked. */
            offers: components["schemas"]["UsualSeatsOffer"][];
            /** @description The IDs of the seats. */
            places: string[];
            /** @description The ticket type that each seat was last bought with, by its ID. */
            ticket_types: {
                [key: string]: string;
            };
            times: number;
        };
        UsualSeatsOffer: components["schemas"]["CustomerShowtime"] & {
            /** @description Whether all the seats are free. */
            available: boolean;
        };
        Venue: {
            /** @description Street and number. */
            address?: string;
            city?: string;
            /** @description ISO 3166 code, such as `AT`, or empty. */
            country?: string;
            created_at: components["schemas"]["Time"];
            geo?: components["schemas"]["Geo"] | null;
            id: string;
            name: string;
            notes?: components["schemas"]["VenueNotes"] | null;
            organization: string;
            /** @description Postal or ZIP code. Absent if there is none; an empty text clears it. */
            postcode?: string | null;
            /**
             * @description IANA time zone.
             * @example Europe/Berlin
             */
            zone: string;
        };
        VenueBody: {
            /** @description Street and number. */
            address?: string;
            city?: string;
            /** @description ISO 3166 code, such as `AT`, or empty. */
            country?: string;
            geo?: components["schemas"]["Geo"] | null;
            name: string;
            /** @description Postal or ZIP code. Absent if there is none; an empty text clears it. */
            postcode?: string | null;
            /**
             * @description IANA time zone.
             * @example Europe/Berlin
             */
            zone: string;
        };
        /** @description Information for visitors in plain text. All fields can be empty. */
        VenueNotes: {
            /**
             * @description Steps, lifts, wheelchair spaces, hearing loops.
             * @default
             */
            access: string;
            /**
             * @description Where the entrance is, and when it opens.
             * @default
             */
            entrance: string;
            /**
             * @description Directions and parking.
             * @default
             */
            travel: string;
        };
        /** @description Members as in `VenueBody`, all optional. */
        VenuePatch: {
            address?: string;
            city?: string;
            country?: string;
            geo?: components["schemas"]["Geo"] | null;
            name?: string;
            postcode?: string | null;
            /** @example Europe/Berlin */
            zone?: string;
        };
        /** @description A photo of the view from a section. */
        View: {
            picture: components["schemas"]["EventImage"];
            /** @description Name of the section in the seating plans. */
            section: string;
        };
        /** ViewList */
        Views: {
            /** @description At most one for each section. */
            views: components["schemas"]["View"][];
        };
        /**
         * @description Who can find a published event: everybody (`public`), or only people who have its link (`unlisted`).
         * @enum {string}
         */
        Visibility: "public" | "unlisted";
        Visit: components["schemas"]["CustomerShowtime"] & {
            booking_reference?: string | null;
            /** @description Whether a ticket was scanned. Also true after a showtime at which no ticket was scanned at all. */
            came: boolean;
            held_until?: components["schemas"]["Time"] | null;
            order?: string | null;
            /** @description The label of each place. */
            places: string[];
            /** @description The hold, if the places are only reserved. */
            reservation?: string | null;
        };
        Voucher: {
            /** @description ID of a block whose seats can be booked with the voucher. */
            block?: string | null;
            /**
             * @description Not case-sensitive: 3 to 32 of A–Z, 0–9, `-` and `_`. Random by default. Cannot be changed.
             * @example SUMMER-26
             */
            code?: string | null;
            created_at: components["schemas"]["Time"];
            discount?: components["schemas"]["Discount"] | null;
            /** @description Whether the voucher has been ended. Only vouchers that were used are kept after they end. */
            ended: boolean;
            /** @description Only for showtimes of these events. */
            events?: string[];
            id: string;
            /**
             * Format: int32
             * @description Number of tickets that a single use covers.
             */
            max_tickets?: number | null;
            /**
             * Format: int32
             * @description Maximum number of holds and orders that use the voucher.
             */
            max_uses?: number | null;
            /**
             * Format: int32
             * @description Maximum number of uses per buyer, by e-mail address.
             */
            max_uses_per_buyer?: number | null;
            /** @description What the voucher is for; only visible to staff. */
            note?: string;
            organization: string;
            /** @description Only for these showtimes, in addition to those of `events`. */
            showtimes?: string[];
            /** @description Only for ticket types with these IDs. */
            ticket_types?: string[];
            /** @description Only for price tiers with these IDs. */
            tiers?: string[];
            /** @description Whether the voucher unlocks hidden ticket types. */
            unlocks_hidden?: boolean;
            uses: components["schemas"]["VoucherUses"];
            valid_from?: components["schemas"]["Time"] | null;
            valid_until?: components["schemas"]["Time"] | null;
        };
        /** @description A voucher's settings. An empty list means no restriction. */
        VoucherBody: {
            /** @description ID of a block whose seats can be booked with the voucher. */
            block?: string | null;
            /**
             * @description Not case-sensitive: 3 to 32 of A–Z, 0–9, `-` and `_`. Random by default. Cannot be changed.
             * @example SUMMER-26
             */
            code?: string | null;
            discount?: components["schemas"]["Discount"] | null;
            /** @description Only for showtimes of these events. */
            events?: string[];
            /**
             * Format: int32
             * @description Number of tickets that a single use covers.
             */
            max_tickets?: number | null;
            /**
             * Format: int32
             * @description Maximum number of holds and orders that use the voucher.
             */
            max_uses?: number | null;
            /**
             * Format: int32
             * @description Maximum number of uses per buyer, by e-mail address.
             */
            max_uses_per_buyer?: number | null;
            /** @description What the voucher is for; only visible to staff. */
            note?: string;
            /** @description Only for these showtimes, in addition to those of `events`. */
            showtimes?: string[];
            /** @description Only for ticket types with these IDs. */
            ticket_types?: string[];
            /** @description Only for price tiers with these IDs. */
            tiers?: string[];
            /** @description Whether the voucher unlocks hidden ticket types. */
            unlocks_hidden?: boolean;
            valid_from?: components["schemas"]["Time"] | null;
            valid_until?: components["schemas"]["Time"] | null;
        };
        VoucherCode: {
            code: string;
            id: string;
        };
        /** @description What a voucher unlocks at a showtime. */
        VoucherOpens: {
            areas: components["schemas"]["AreaBody"][];
            /** @description Blocked places that the voucher unlocks. */
            places: string[];
            /** @description The showtime's price tiers, including the hidden ticket types that the voucher unlocks. */
            price_tiers: components["schemas"]["PriceTier"][];
            prices: components["schemas"]["TierPrices"][];
        };
        /** @description Members as in `VoucherBody`, all optional. */
        VoucherPatch: {
            block?: string | null;
            /** @example SUMMER-26 */
            code?: string | null;
            discount?: components["schemas"]["Discount"] | null;
            events?: string[];
            /** Format: int32 */
            max_tickets?: number | null;
            /** Format: int32 */
            max_uses?: number | null;
            /** Format: int32 */
            max_uses_per_buyer?: number | null;
            note?: string;
            showtimes?: string[];
            ticket_types?: string[];
            tiers?: string[];
            unlocks_hidden?: boolean;
            valid_from?: components["schemas"]["Time"] | null;
            valid_until?: components["schemas"]["Time"] | null;
        };
        VoucherUses: {
            /**
             * Format: int32
             * @description Uses by active holds. They become available again if the hold ends without an order.
             */
            held: number;
            /**
             * Format: int32
             * @description Remaining uses; absent if unlimited.
             */
            left?: number | null;
            /**
             * Format: int32
             * @description Uses by orders.
             */
            ordered: number;
        };
        Vouchers: {
            items: components["schemas"]["VoucherCode"][];
        };
        /** @description A showtime's waitlist, for staff. */
        Waitlist: {
            /** @description Whether new entries get a random position in line. Can only be changed while nobody is in line. */
            by_lot: boolean;
            /** @description How many minutes an offer is valid. Offers are shorter if the showtime starts soon. */
            offer_minutes: number;
            /**
             * Format: int32
             * @description Number of people who got an offer.
             */
            offers: number;
            /** @description Whether people can join. */
            open: boolean;
            parties: components["schemas"]["PartyDemand"][];
            /** @description Whether automatic offers are off: returned tickets go straight to public sale. */
            paused: boolean;
            /**
             * Format: int32
             * @description Total number of tickets that the people in line want.
             */
            tickets: number;
            tiers: components["schemas"]["TierDemand"][];
            /** Format: int32 */
            waiting: number;
        };
        /** @description How likely an offer is, based on the organization's latest showtimes with a waitlist. */
        WaitlistChance: {
            /**
             * Format: int32
             * @description The number of those showtimes at which somebody at this position in line got an offer.
             */
            enough: number;
            /**
             * Format: int32
             * @description Number of showtimes considered.
             */
            shows: number;
        };
        WaitlistEntry: {
            /**
             * Format: int32
             * @description How many of the seats must be wheelchair spaces.
             */
            accessible?: number;
            buyer: components["schemas"]["Buyer"];
            chance?: components["schemas"]["WaitlistChance"] | null;
            created_at: components["schemas"]["Time"];
            event: string;
            /** @description Offers for extra dates. The entry keeps its place in line until the buyer accepts one. */
            extra_dates?: components["schemas"]["WaitlistRelated"][];
            /**
             * Format: int64
             * @description Maximum price of a ticket, including fees and taxes, in minor units.
             */
            highest_price?: number | null;
            id: string;
            /** @description For an offer for an extra date: the original entries, which keep their place in line. */
            invited_from?: components["schemas"]["WaitlistRelated"][];
            /** @description Cluster time, to compare with `expires_at`. */
            now: components["schemas"]["Time"];
            offer?: components["schemas"]["WaitlistOffer"] | null;
            /** @description The order created from the offer. */
            order?: string | null;
            /** @description The order's token; not shown to staff. */
            order_token?: string | null;
            /**
             * Format: int32
             * @description Position in line, starting at 1.
             */
            position?: number | null;
            /** @description Number of tickets. An offer is only made for all of them. */
            quantity: number;
            /** @description Acceptable sections (ID or name); by default any. */
            sections?: string[];
            showtime: string;
            state: components["schemas"]["WaitlistState"];
            /** @description Present if that number has replied STOP, and so gets none. */
            text_messages_stopped?: boolean | null;
            /** @description Phone number that is also notified of offers. */
            text_messages_to?: string | null;
            /** @description Acceptable price tiers (ID or name); by default any. */
            tiers?: string[];
            /** @description Only adjacent seats. */
            together?: boolean;
            /** @description Gives access to the entry. Only returned when the entry is created. */
            token?: string | null;
            until?: components["schemas"]["Time"] | null;
        };
        /** @description Seats held for somebody on the waitlist. */
        WaitlistOffer: {
            expires_at: components["schemas"]["Time"];
            /** @description A normal hold: release it to decline, or create an order from it. */
            hold: string;
            /** @description The hold's token; not shown to staff. */
            token?: string | null;
        };
        /** @description A related entry: an offer for an extra date, or the original entry that keeps its place in line. */
        WaitlistRelated: {
            entry: string;
            showtime: string;
            starts_at: components["schemas"]["Time"];
            state: components["schemas"]["WaitlistState"];
            /** @description The entry's token; not shown to staff. */
            token?: string | null;
        };
        WaitlistSettings: {
            /** @description Whether new entries get a random position in line. Can only be changed while nobody is in line. */
            by_lot: boolean;
            /** @description How many minutes an offer is valid. Offers are shorter if the showtime starts soon. */
            offer_minutes: number;
            /** @description Whether people can join. */
            open: boolean;
            /** @description Whether automatic offers are off: returned tickets go straight to public sale. */
            paused: boolean;
        };
        /**
         * @description The state of a waitlist entry.
         * @enum {string}
         */
        WaitlistState: "unconfirmed" | "waiting" | "offered" | "claimed" | "left" | "over";
        /** @description Public information about a showtime's waitlist. */
        WaitlistSummary: {
            /** @description Whether people can join the waitlist for tickets that are not available. */
            open: boolean;
            /** @description Whether no places are free. */
            sold_out: boolean;
            /** Format: int32 */
            waiting: number;
        };
        /** @description The tickets that a person is waiting for. */
        WaitlistWishes: {
            /**
             * Format: int32
             * @description How many of the seats must be wheelchair spaces.
             */
            accessible?: number;
            /**
             * Format: int64
             * @description Maximum price of a ticket, including fees and taxes, in minor units.
             */
            highest_price?: number | null;
            /** @description Number of tickets. An offer is only made for all of them. */
            quantity: number;
            /** @description Acceptable sections (ID or name); by default any. */
            sections?: string[];
            /** @description Acceptable price tiers (ID or name); by default any. */
            tiers?: string[];
            /** @description Only adjacent seats. */
            together?: boolean;
            until?: components["schemas"]["Time"] | null;
        };
        /** @description What staff give away with a sale at the box office. With the payment method `comp`, give only the reason. */
        Waiver: {
            /**
             * @description Whether all fees are waived.
             * @default false
             */
            fees: boolean;
            /**
             * Format: int32
             * @description This many of the dearest places cost nothing, and have no fees.
             * @default 0
             */
            free_places: number;
            /**
             * @description Shown to staff and on the guest list.
             * @default
             * @example Press
             */
            reason: string;
        };
        Wallet: {
            /** @description Apple's team identifier, or the e-mail address of Google's service account. */
            account?: string | null;
            expires_at?: components["schemas"]["Time"] | null;
            /** @description Apple's pass type identifier, or Google's issuer ID. Absent if the cluster's secret has changed and the credentials must be saved again. */
            issuer?: string | null;
            saved_at: components["schemas"]["Time"];
            /** @description Why the last update of a pass failed. The update is retried. */
            trouble?: string | null;
        };
        /** @enum {string} */
        WalletName: "apple" | "google";
        Wallets: {
            apple?: components["schemas"]["Wallet"] | null;
            google?: components["schemas"]["Wallet"] | null;
        };
        WantedPlace: string | components["schemas"]["PlaceAsType"];
        /**
         * @description Direction of a scan.
         * @enum {string}
         */
        Way: "in" | "out";
        Webhook: {
            created_at: components["schemas"]["Time"];
            description: string;
            disabled_reason?: components["schemas"]["WebhookDisabledReason"] | null;
            enabled: boolean;
            /**
             * Format: int32
             * @description The number of deliveries that failed and are no longer retried.
             */
            failed: number;
            id: string;
            last_delivered_at?: components["schemas"]["Time"] | null;
            /** @description The secret for verifying signatures. Only returned when it is generated. */
            secret?: string | null;
            types: string[];
            url: string;
            /**
             * Format: int32
             * @description The number of deliveries that have not arrived yet.
             */
            waiting: number;
        };
        WebhookBody: {
            description?: string;
            /** @description Switches the webhook on or off. Changes made while it is off appear only in the feed. */
            enabled?: boolean | null;
            /** @description Types of changes to send, such as `order.paid`, `ticket.*` or `*`. */
            types: string[];
            /** @description Must be `https://` and public, unless the operator allows its network. */
            url: string;
        };
        WebhookDelivery: {
            /** @description The last five attempts, oldest first. */
            attempts: components["schemas"]["DeliveryAttempt"][];
            /** @description ID of the change, which is also its `webhook-id`. */
            id: string;
            /** @description `waiting`, `delivered` or `failed`. */
            state: string;
            /** @description ID of the order, event or waitlist entry that the change concerns. */
            subject: string;
            /** @description When the change happened. */
            timestamp: components["schemas"]["Time"];
            type: string;
        };
        /**
         * @description Why a webhook is off: staff switched it off, its server responded with 410, it accepted nothing for three days, or too many deliveries were waiting.
         * @enum {string}
         */
        WebhookDisabledReason: "staff" | "gone" | "failing" | "behind";
        /** @description Members as in `WebhookBody`, all optional. */
        WebhookPatch: {
            description?: string;
            enabled?: boolean | null;
            types?: string[];
            url?: string;
        };
        /** @enum {string} */
        Weekday: "mon" | "tue" | "wed" | "thu" | "fri" | "sat" | "sun";
        /** @description What the widget needs to start. */
        Widget: {
            /** @description The organization's colour, `#rrggbb`. */
            accent?: string | null;
            /** @description The cluster's public URLs, to try when a node does not respond. */
            nodes: string[];
            /** @description The event's organization, for links to its legal notice and terms. */
            organization: string;
            payment?: components["schemas"]["PaymentMethod"];
            seller?: components["schemas"]["Seller"] | null;
            /** @description Whether the event's showtimes are entry slots. */
            timed_entry?: boolean | null;
            /** @description The event's title. */
            title: string;
            /** @description The organization's translations of names, by language. */
            translations?: {
                [key: string]: {
                    [key: string]: string;
                };
            } | null;
        };
        /** @description The buyer's right to withdraw from the purchase of a gift voucher. */
        Withdrawal: {
            ends_at?: components["schemas"]["Time"] | null;
            refund?: components["schemas"]["Money"] | null;
            /** @description `open` or `withdrawn`; or why it is not possible: `expired`, `spent`, `reserved` (by an unpaid order), `being_paid` or `closed` (the order has ended). */
            state: string;
            withdrawn_at?: components["schemas"]["Time"] | null;
        };
        WithdrawalLinksBody: {
            /** Format: email */
            email: string;
        };
        /** @description Use `{{ event }}` for a value, and `{% if reason %}…{% endif %}` for optional parts. */
        Wording: {
            /** @description An HTML page, instead of the text in the standard layout. */
            html?: string;
            subject: string;
            /** @description Paragraphs separated by empty lines. Text after a line with `--` is small print. */
            text: string;
        };
    };
    responses: {
        /** @description An HTML page */
        200: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "text/html": string;
            };
        };
        /** @description The credit */
        201: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["BankCredit"];
            };
        };
        /** @description The e-mail will be sent shortly */
        202: {
            headers: {
                [name: string]: unknown;
            };
            content?: never;
        };
        /** @description Recorded */
        204: {
            headers: {
                [name: string]: unknown;
            };
            content?: never;
        };
        /** @description Back to the client, or to the account page to sign out there */
        303: {
            headers: {
                [name: string]: unknown;
            };
            content?: never;
        };
        /** @description Not modified */
        304: {
            headers: {
                ETag: components["headers"]["ETag"];
                "Idempotency-Replayed": components["headers"]["Idempotency-Replayed"];
                RateLimit: components["headers"]["RateLimit"];
                "RateLimit-Policy": components["headers"]["RateLimit-Policy"];
                "X-Log-Index": components["headers"]["X-Log-Index"];
                "X-Request-Id": components["headers"]["X-Request-Id"];
                [name: string]: unknown;
            };
            content?: never;
        };
        /** @description An error page */
        400: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "text/html": string;
            };
        };
        /** @description Unknown client */
        401: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["TokenRefusal"];
            };
        };
        /** @description The token does not have the scope `openid` */
        403: {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["TokenRefusal"];
            };
        };
        /** @description The settings */
        "200-10": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["CustomerSettings"];
            };
        };
        /** @description The settings */
        "200-11": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["DeskSettings"];
            };
        };
        /** @description The link */
        "200-12": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["PromoterLink"];
            };
        };
        /** @description The settings */
        "200-13": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["GiftShop"];
            };
        };
        /** @description The receipts */
        "200-14": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["DeskReceipts"];
            };
        };
        /** @description The hold */
        "200-15": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Hold"];
            };
        };
        /** @description The settings */
        "200-16": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["InvoiceSettings"];
            };
        };
        /** @description The message */
        "200-17": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Message"];
            };
        };
        /** @description The file */
        "200-18": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/zip": string;
            };
        };
        /** @description An iCalendar file */
        "200-19": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "text/calendar": string;
            };
        };
        /** @description The account */
        "200-2": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Account"];
            };
        };
        /** @description The postings */
        "200-20": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["ManualPostings"];
            };
        };
        /** @description The profile */
        "200-21": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Brand"];
            };
        };
        /** @description The settings */
        "200-22": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["MessageSettings"];
            };
        };
        /** @description The quiet hours */
        "200-23": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["QuietHours"];
            };
        };
        /** @description The retention rule */
        "200-24": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Retention"];
            };
        };
        /** @description The sites */
        "200-25": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Sites"];
            };
        };
        /** @description The newest 16 keys */
        "200-26": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["TicketKeys"];
            };
        };
        /** @description Received */
        "200-27": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["TakenJson"];
            };
        };
        /** @description The plan */
        "200-28": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Plan"];
            };
        };
        /** @description The defaults */
        "200-29": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["PriceDefaults"];
            };
        };
        /** @description A page of orders */
        "200-3": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Page_Order"];
            };
        };
        /** @description The schedule */
        "200-30": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["ReportSchedule"];
            };
        };
        /** @description The season ticket */
        "200-31": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["SeasonTicket"];
            };
        };
        /** @description Where to get the pass */
        "200-32": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["PassLink"];
            };
        };
        /** @description The briefing */
        "200-33": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Briefing"];
            };
        };
        /** @description Progress of the refunds */
        "200-34": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["ShowtimeRefunds"];
            };
        };
        /** @description The waitlist */
        "200-35": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Waitlist"];
            };
        };
        /** @description The settings */
        "200-36": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["StripeSettings"];
            };
        };
        /** @description The subscription */
        "200-37": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Subscription"];
            };
        };
        /** @description The notes */
        "200-38": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["VenueNotes"];
            };
        };
        /** @description With `preview=true`: the plan that would be created */
        "200-39": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Plan"];
            };
        };
        /** @description The settings */
        "200-4": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["AccountingSettings"];
            };
        };
        /** @description The views */
        "200-40": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Views"];
            };
        };
        /** @description The settings */
        "200-41": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Wallets"];
            };
        };
        /** @description The pass */
        "200-42": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/vnd.apple.pkpass": string;
            };
        };
        /** @description The webhook */
        "200-43": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Webhook"];
            };
        };
        /** @description A confirmation page */
        "200-44": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "text/html": string;
            };
        };
        /** @description The claims */
        "200-45": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": unknown;
            };
        };
        /** @description A page of the audit log */
        "200-5": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Page_Deed"];
            };
        };
        /** @description The CSV file */
        "200-6": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "text/csv": string;
            };
        };
        /** @description The account */
        "200-7": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["BankAccount"];
            };
        };
        /** @description The client */
        "200-8": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Client"];
            };
        };
        /** @description The keys, oldest first */
        "200-9": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["SigningKeys"];
            };
        };
        /** @description The package */
        "201-10": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Package"];
            };
        };
        /** @description The posting */
        "201-11": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["ManualPosting"];
            };
        };
        /** @description The waitlist entry */
        "201-12": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["WaitlistEntry"];
            };
        };
        /** @description The till */
        "201-13": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Till"];
            };
        };
        /** @description The venue */
        "201-14": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Venue"];
            };
        };
        /** @description The voucher */
        "201-15": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Voucher"];
            };
        };
        /** @description The API key with its secret */
        "201-2": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["ApiKey"];
            };
        };
        /** @description The node's ID */
        "201-3": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["NodeIdJson"];
            };
        };
        /** @description The customer */
        "201-4": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["CustomerProfile"];
            };
        };
        /** @description The event */
        "201-5": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Event"];
            };
        };
        /** @description The showtime */
        "201-6": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Showtime"];
            };
        };
        /** @description The voucher */
        "201-7": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["GiftVoucher"];
            };
        };
        /** @description The image */
        "201-8": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Image"];
            };
        };
        /** @description The order */
        "201-9": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["Order"];
            };
        };
        /** @description An e-mail will be sent */
        "202-2": {
            headers: {
                [name: string]: unknown;
            };
            content?: never;
        };
        /** @description Deleted */
        "204-2": {
            headers: {
                [name: string]: unknown;
            };
            content?: never;
        };
        /** @description Removed */
        "204-3": {
            headers: {
                [name: string]: unknown;
            };
            content?: never;
        };
        /** @description Revoked */
        "204-4": {
            headers: {
                [name: string]: unknown;
            };
            content?: never;
        };
        /** @description Ended */
        "204-5": {
            headers: {
                [name: string]: unknown;
            };
            content?: never;
        };
        /** @description Refused */
        "400-2": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["TokenRefusal"];
            };
        };
        /** @description Invalid token */
        "401-2": {
            headers: {
                [name: string]: unknown;
            };
            content: {
                "application/json": components["schemas"]["TokenRefusal"];
            };
        };
        /** @description A problem; `code` says which. 400: `malformed-request`. 401: `token-missing`, `token-invalid`, `token-expired`, `sign-in-failed`, `code-missing`. 403: `role-required`, `second-factor-required`, `cross-origin`, `proof-required`. 404: `not-found`. 405: `method-not-allowed`. 406: `not-acceptable`. 408: `request-timeout`. 409: `seats-taken`, `not-enough-places`, `seats-available`, `already-waiting`, `orphan-seat`, `not-on-sale`, `voucher-used-up`, `conflict`. 410: `changes-gone`, `hold-expired`. 412: `precondition-failed`. 413: `too-large`. 415: `unsupported-media-type`. 422: `idempotency-key-reused`, `too-many-places`, `too-many-for-buyer`, `amount-too-small`, `answer-wrong`, `invalid-plan`, `invalid-image`, `rule-violated`, `voucher-invalid`. 429: `rate-limited`, `queue-required`, `address-limit`. 500: `internal`. 502: `provider-unreachable`, `wallet-unreachable`. 503: `no-leader`, `no-majority`, `node-behind`. 504: `outcome-unknown`. 507: `disk-full`. */
        default: {
            headers: {
                ETag: components["headers"]["ETag"];
                "Idempotency-Replayed": components["headers"]["Idempotency-Replayed"];
                RateLimit: components["headers"]["RateLimit"];
                "RateLimit-Policy": components["headers"]["RateLimit-Policy"];
                "X-Log-Index": components["headers"]["X-Log-Index"];
                "X-Request-Id": components["headers"]["X-Request-Id"];
                [name: string]: unknown;
            };
            content: {
                "application/problem+json": components["schemas"]["Problem"];
            };
        };
    };
    parameters: {
        /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
        "Idempotency-Key": string;
        /** @description The `ETag` of the version you changed. After a 412, read the resource again and send your change with a new `Idempotency-Key`: the old key repeats the 412. */
        "If-Match": string;
        /** @description The `ETag`s that you have */
        "If-None-Match": string;
        /** @description The solved challenge from a `proof-required` problem */
        "X-Altcha": string;
        /** @description The cluster's secret */
        "X-Cluster-Secret": string;
        /** @description Accepted by every operation under `/api/`: answer only once this node has applied that log index. 503 `node-behind` after 2 s. */
        "X-Min-Log-Index": number;
        /** @description The `token` of a queue ticket */
        "X-Queue-Ticket": string;
        /** @description Only with or without access needs */
        access_needs: boolean;
        /** @description Only these actions, separated by commas */
        action: string;
        /** @description ID of a user, API key or client */
        actor: string;
        /** @description Only with an amount that is `unpaid` or `owed`, or with `credit` */
        balance: string;
        /** @description A booking reference or ticket number, in any case, with or without spaces and dashes */
        booking_reference: string;
        /** @description Only with tickets for this event */
        bought: string;
        /** @description Part of the buyer's name or e-mail address, or a whole booking reference */
        buyer: string;
        /** @description Only those who came to this event */
        came: string;
        /** @description With an `updated_at` at or after this time */
        changed_since: components["schemas"]["Time"];
        /** @description ID of the client */
        client: string;
        /** @description Only with a visit in this many days */
        coming_days: number;
        /** @description Only with consent to marketing by `email`, `post`, `phone` or `sms` */
        consent: string;
        /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
        consistency: "local" | "linearizable";
        /** @description ID of the credit */
        credit: string;
        /** @description `next_cursor` of the previous page */
        cursor: string;
        /** @description ID of the customer */
        customer: string;
        /** @description Only of this customer */
        "customer-2": string;
        /** @description ID of the device */
        device: string;
        /** @description The buyer's whole e-mail address */
        email: string;
        /** @description ID of the entry */
        entry: string;
        /** @description ID of the event */
        event: string;
        /** @description Only for this event */
        "event-2": string;
        /** @description At this time or later */
        from: components["schemas"]["Time"];
        /** @description First day */
        "from-2": string;
        /** @description ID of the gift */
        gift: string;
        /** @description ID of the hold */
        hold: string;
        /** @description ID of the image */
        image: string;
        /** @description As it was at this log index */
        index: number;
        /** @description Only institutions, or only people */
        institution: boolean;
        /** @description `en`, `de`, `fr` or `tr` */
        language: string;
        /** @description Language code, such as `en` */
        "language-2": string;
        /** @description Only those who came, but not in this many months, and have booked nothing */
        lapsed_months: number;
        /** @description Maximum number of items */
        limit: number;
        /** @description ID of the month */
        month: string;
        /** @description ID of the node */
        node: string;
        /** @description Part of the staff's note */
        note: string;
        /** @description ID of the object that was changed */
        object: string;
        /** @description What the e-mail is about, such as `tickets` */
        occasion: string;
        /** @description ID of the order */
        order: string;
        /** @description An order's ID; by default the latest order */
        "order-2": string;
        /** @description ID of the organization */
        organization: string;
        /** @description That of this organization instead */
        "organization-2": string;
        /** @description Only of this organization */
        "organization-3": string;
        /** @description ID of the other customer */
        other: string;
        /** @description ID of the package */
        package: string;
        /** @description Pass type identifier */
        pass_type: string;
        /** @description ID of the pending change */
        pending: string;
        /** @description Only the current order of this seat; needs `showtime` */
        place: string;
        /** @description Placed at this time or later */
        placed_from: components["schemas"]["Time"];
        /** @description Placed before this time */
        placed_until: components["schemas"]["Time"];
        /** @description ID of the plan */
        plan: string;
        /** @description ID of the posting */
        posting: string;
        /** @description Check the plan without saving it */
        preview: boolean;
        /** @description Beginnings of words in the name or e-mail address, part of a phone number, or a whole booking reference */
        q: string;
        /** @description ID of the season_ticket */
        season_ticket: string;
        /** @description Serial number of the pass */
        serial: string;
        /** @description Only for this showtime */
        showtime: string;
        /** @description ID of the showtime */
        "showtime-2": string;
        /** @description `day` for all showtimes of the event on the same day */
        slots: string;
        /** @description `oldest` (the default) or `newest` first */
        sort: string;
        /** @description Only in this state */
        state: string;
        "state-2": string;
        /** @description Only with this tag */
        tag: string;
        /** @description ID of the task */
        task: string;
        /** @description ID of the ticket */
        ticket: string;
        /** @description ID of the till */
        till: string;
        /** @description IANA name; UTC by default */
        time_zone: string;
        /** @description Token from the link in the e-mail */
        token: string;
        /** @description Before this time */
        until: components["schemas"]["Time"];
        /** @description Last day */
        "until-2": string;
        /** @description User ID */
        user: string;
        /** @description ID of the venue */
        venue: string;
        /** @description Only with at least this many visits */
        visits: number;
        /** @description ID of the voucher */
        voucher: string;
        /** @description ID of the webhook */
        webhook: string;
    };
    requestBodies: never;
    headers: {
        /** @description Version of the resource, for `If-None-Match` and `If-Match` */
        ETag: string;
        /** @description `true` if this repeats the answer to an earlier request with the same key */
        "Idempotency-Replayed": string;
        /** @description What is left of a rate limit, once it is less than half: `r` requests, all free again in `t` seconds */
        RateLimit: string;
        /** @description That limit: `q` requests in `w` seconds */
        "RateLimit-Policy": string;
        /** @description The log index this answer reflects */
        "X-Log-Index": number;
        /** @description Finds the request in the node's log */
        "X-Request-Id": string;
    };
    pathItems: never;
}
export type $defs = Record<string, never>;
export interface operations {
    get_home: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200"];
        };
    };
    "get_well-known_jwks_json": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The keys */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": unknown;
                };
            };
        };
    };
    "get_well-known_openid-configuration": {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description OpenID Connect Discovery 1.0, RFC 8414 */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": unknown;
                };
            };
        };
    };
    get_account: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-2"];
        };
    };
    patch_account: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
                /** @description The `ETag` of the version you changed. After a 412, read the resource again and send your change with a new `Idempotency-Key`: the old key repeats the 412. */
                "If-Match"?: components["parameters"]["If-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AccountPatch"];
            };
        };
        responses: {
            200: components["responses"]["200-2"];
        };
    };
    post_account_confirmation: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ConfirmationBody"];
            };
        };
        responses: {
            /** @description The token */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Confirmation"];
                };
            };
        };
    };
    "get_account_customer-records": {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The records */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["OwnCustomerRecords"];
                };
            };
        };
    };
    "post_account_customer-records_organization_consents": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["MarketingAnswer"];
            };
        };
        responses: {
            204: components["responses"]["204"];
        };
    };
    get_account_data: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Your data */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AccountData"];
                };
            };
        };
    };
    post_account_delete: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["DeleteBody"];
            };
        };
        responses: {
            204: components["responses"]["204-2"];
        };
    };
    get_account_grants: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The programs and what they may do */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Grants"];
                };
            };
        };
    };
    delete_account_grants_grant: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the grant */
                grant: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Its tokens are revoked */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    post_account_links: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["LinkBody"];
            };
        };
        responses: {
            202: components["responses"]["202"];
        };
    };
    post_account_links_follow: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["FollowBody"];
            };
        };
        responses: {
            200: components["responses"]["200-2"];
        };
    };
    get_account_orders: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-3"];
        };
    };
    post_account_passkeys: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewPasskey"];
            };
        };
        responses: {
            200: components["responses"]["200-2"];
        };
    };
    post_account_passkeys_challenge: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description For `navigator.credentials.create` */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Record<string, never>;
                };
            };
        };
    };
    delete_account_passkeys_passkey: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the passkey */
                passkey: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-2"];
        };
    };
    put_account_password: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["PasswordBody"];
            };
        };
        responses: {
            200: components["responses"]["200-2"];
        };
    };
    "put_account_second-factor": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["TakeBody"];
            };
        };
        responses: {
            /** @description Ten recovery codes */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["RecoveryCodes"];
                };
            };
        };
    };
    "post_account_second-factor": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The secret */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SecondFactorOffer"];
                };
            };
        };
    };
    "post_account_second-factor_remove": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["CodeBody"];
            };
        };
        responses: {
            200: components["responses"]["200-2"];
        };
    };
    "get_accounting-settings": {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-4"];
        };
    };
    "put_accounting-settings": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AccountingSettings"];
            };
        };
        responses: {
            200: components["responses"]["200-4"];
        };
    };
    "get_archive-gaps": {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Usually none */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ArchiveGaps"];
                };
            };
        };
    };
    get_audit: {
        parameters: {
            query?: {
                /** @description ID of a user, API key or client */
                actor?: components["parameters"]["actor"];
                /** @description Only these actions, separated by commas */
                action?: components["parameters"]["action"];
                /** @description ID of the object that was changed */
                object?: components["parameters"]["object"];
                /** @description At this time or later */
                from?: components["parameters"]["from"];
                /** @description Before this time */
                until?: components["parameters"]["until"];
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-5"];
        };
    };
    get_audit_csv: {
        parameters: {
            query?: {
                /** @description ID of a user, API key or client */
                actor?: components["parameters"]["actor"];
                /** @description Only these actions, separated by commas */
                action?: components["parameters"]["action"];
                /** @description ID of the object that was changed */
                object?: components["parameters"]["object"];
                /** @description At this time or later */
                from?: components["parameters"]["from"];
                /** @description Before this time */
                until?: components["parameters"]["until"];
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-6"];
        };
    };
    "get_awaited-transfers": {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-3"];
        };
    };
    "get_bank-account": {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-7"];
        };
    };
    "put_bank-account": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["BankAccount"];
            };
        };
        responses: {
            200: components["responses"]["200-7"];
        };
    };
    "get_bank-credits": {
        parameters: {
            query?: {
                /** @description `open`: only those that are `unmatched`, `uncertain`, `short` or `to_return` */
                state?: string;
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of credits */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_BankCredit"];
                };
            };
        };
    };
    "post_bank-credits": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["BankCreditBody"];
            };
        };
        responses: {
            201: components["responses"]["201"];
        };
    };
    "post_bank-credits_credit_answer": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the credit */
                credit: components["parameters"]["credit"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["BankAnswerBody"];
            };
        };
        responses: {
            /** @description The credit that now stands for the transfer */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["BankCredit"];
                };
            };
        };
    };
    "post_bank-credits_credit_corrections": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the credit */
                credit: components["parameters"]["credit"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["BankCorrectionBody"];
            };
        };
        responses: {
            201: components["responses"]["201"];
        };
    };
    "post_bank-credits_credit_decision": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the credit */
                credit: components["parameters"]["credit"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["BankDecisionBody"];
            };
        };
        responses: {
            200: components["responses"]["201"];
        };
    };
    "put_bank-statement-columns": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["BankColumnMapping"];
            };
        };
        responses: {
            /** @description The mapping */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["BankColumnMapping"];
                };
            };
        };
    };
    "post_bank-statement-previews": {
        parameters: {
            query?: {
                /** @description A column mapping to try: a `BankColumnRole` for each column, separated by commas */
                roles?: string;
            };
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/octet-stream": string;
            };
        };
        responses: {
            /** @description What would become of its entries */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["BankPreview"];
                };
            };
        };
    };
    "post_bank-statements": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/octet-stream": string;
            };
        };
        responses: {
            /** @description What became of its entries */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["BankImport"];
                };
            };
        };
    };
    post_blocks: {
        parameters: {
            query?: {
                /** @description Return the result without changing anything */
                preview?: boolean;
            };
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["BulkBlockBody"];
            };
        };
        responses: {
            /** @description The result for each showtime */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["BlockEffects"];
                };
            };
        };
    };
    get_categories: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The categories */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_Category"];
                };
            };
        };
    };
    get_changes: {
        parameters: {
            query?: {
                /** @description `next` of the previous response, `after` of a snapshot, or a log index. Without it: from the oldest change that is kept */
                after?: string;
                /** @description Only these types, separated by commas, such as `order.paid,ticket.*` */
                types?: string;
                /** @description Maximum number of changes; 100 by default */
                limit?: number;
                /** @description If there is no change yet, wait up to this many seconds for one */
                wait?: number;
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The next changes */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Changes"];
                };
            };
        };
    };
    get_changes_snapshot: {
        parameters: {
            query?: {
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
                /** @description Maximum number of items; 100 by default */
                limit?: number;
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of objects */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ChangeSnapshot"];
                };
            };
        };
    };
    get_clients: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of clients, without their secrets */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_Client"];
                };
            };
        };
    };
    post_clients: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewClientBody"];
            };
        };
        responses: {
            /** @description The client with its secret */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Client"];
                };
            };
        };
    };
    get_clients_client: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the client */
                client: components["parameters"]["client"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-8"];
        };
    };
    delete_clients_client: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the client */
                client: components["parameters"]["client"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            204: components["responses"]["204-2"];
        };
    };
    patch_clients_client: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
                /** @description The `ETag` of the version you changed. After a 412, read the resource again and send your change with a new `Idempotency-Key`: the old key repeats the 412. */
                "If-Match"?: components["parameters"]["If-Match"];
            };
            path: {
                /** @description ID of the client */
                client: components["parameters"]["client"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ClientPatch"];
            };
        };
        responses: {
            200: components["responses"]["200-8"];
        };
    };
    get_cluster: {
        parameters: {
            query?: never;
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The cluster */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Cluster"];
                };
            };
        };
    };
    get_cluster_archive: {
        parameters: {
            query?: never;
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description As this node sees it */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Archive"];
                };
            };
        };
    };
    post_cluster_archive_check: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The check has been requested */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ArchiveCheck"];
                };
            };
        };
    };
    "post_cluster_archive_give-up": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["GiveUpBody"];
            };
        };
        responses: {
            /** @description Given up */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    get_cluster_audit: {
        parameters: {
            query?: {
                /** @description That of this organization instead */
                organization?: components["parameters"]["organization-2"];
                /** @description ID of a user, API key or client */
                actor?: components["parameters"]["actor"];
                /** @description Only these actions, separated by commas */
                action?: components["parameters"]["action"];
                /** @description ID of the object that was changed */
                object?: components["parameters"]["object"];
                /** @description At this time or later */
                from?: components["parameters"]["from"];
                /** @description Before this time */
                until?: components["parameters"]["until"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-5"];
        };
    };
    get_cluster_audit_csv: {
        parameters: {
            query?: {
                /** @description That of this organization instead */
                organization?: components["parameters"]["organization-2"];
                /** @description ID of a user, API key or client */
                actor?: components["parameters"]["actor"];
                /** @description Only these actions, separated by commas */
                action?: components["parameters"]["action"];
                /** @description ID of the object that was changed */
                object?: components["parameters"]["object"];
                /** @description At this time or later */
                from?: components["parameters"]["from"];
                /** @description Before this time */
                until?: components["parameters"]["until"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-6"];
        };
    };
    post_cluster_backup: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The file */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/octet-stream": string;
                };
            };
        };
    };
    "post_cluster_backup_open-sales": {
        parameters: {
            query?: {
                /** @description `copy` turns the backup off instead. `successor` takes over even from a cluster that is running, or that has replaced this one */
                as?: string;
            };
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Sales are open */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    "post_cluster_backup_send-set-aside": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Queued */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    put_cluster_backup_settings: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["BackupSettingsBody"];
            };
        };
        responses: {
            /** @description The settings, with the recovery key */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["BackupSetUp"];
                };
            };
        };
    };
    delete_cluster_backup_settings: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Turned off */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    post_cluster_backup_snapshot: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["SnapshotBody"] | null;
            };
        };
        responses: {
            /** @description The leader ships a snapshot */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["RequestedSnapshot"];
                };
            };
        };
    };
    get_cluster_backup_status: {
        parameters: {
            query?: never;
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The status */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["BackupStatus"];
                };
            };
        };
    };
    post_cluster_backup_test: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["BackupSettingsBody"];
            };
        };
        responses: {
            /** @description The place can be used */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    get_cluster_certificate: {
        parameters: {
            query?: never;
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The status */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ClusterCertificate"];
                };
            };
        };
    };
    get_cluster_digest: {
        parameters: {
            query?: {
                /** @description Log index; by default the current one */
                index?: number;
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The digest */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Digest"];
                };
            };
        };
    };
    get_cluster_health: {
        parameters: {
            query?: never;
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The cluster's health */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ClusterHealth"];
                };
            };
        };
    };
    post_cluster_init: {
        parameters: {
            query?: never;
            header: {
                /** @description The cluster's secret */
                "X-Cluster-Secret": components["parameters"]["X-Cluster-Secret"];
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["InitBody"];
            };
        };
        responses: {
            /** @description The cluster */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["FoundedCluster"];
                };
            };
        };
    };
    post_cluster_keys: {
        parameters: {
            query?: never;
            header: {
                /** @description The cluster's secret */
                "X-Cluster-Secret": components["parameters"]["X-Cluster-Secret"];
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ClusterKeyBody"];
            };
        };
        responses: {
            201: components["responses"]["201-2"];
        };
    };
    post_cluster_leader: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["LeaderBody"] | null;
            };
        };
        responses: {
            /** @description The new leader */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["LeaderJson"];
                };
            };
        };
    };
    put_cluster_mail_settings: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["MailSettingsBody"];
            };
        };
        responses: {
            /** @description Saved */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    delete_cluster_mail_settings: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            204: components["responses"]["204-3"];
        };
    };
    get_cluster_mail_status: {
        parameters: {
            query?: never;
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The status */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["MailStatus"];
                };
            };
        };
    };
    post_cluster_mail_test: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["MailTestBody"];
            };
        };
        responses: {
            /** @description The server has accepted it */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    post_cluster_nodes: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AddBody"];
            };
        };
        responses: {
            201: components["responses"]["201-3"];
        };
    };
    delete_cluster_nodes_node: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the node */
                node: components["parameters"]["node"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            204: components["responses"]["204-3"];
        };
    };
    put_cluster_nodes_node_draining: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the node */
                node: components["parameters"]["node"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["DrainingBody"];
            };
        };
        responses: {
            /** @description The node's status */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ThisNode"];
                };
            };
        };
    };
    post_cluster_nodes_node_promote: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the node */
                node: components["parameters"]["node"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["201-3"];
        };
    };
    get_cluster_operators: {
        parameters: {
            query?: {
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of operators */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_Operator"];
                };
            };
        };
    };
    put_cluster_operators_user: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description User ID */
                user: components["parameters"]["user"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The operator */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Operator"];
                };
            };
        };
    };
    delete_cluster_operators_user: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description User ID */
                user: components["parameters"]["user"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            204: components["responses"]["204-3"];
        };
    };
    "post_cluster_second-factors_reset": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ResetBody"];
            };
        };
        responses: {
            /** @description The user can sign in with the password alone */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    "get_cluster_signing-keys": {
        parameters: {
            query?: never;
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-9"];
        };
    };
    "post_cluster_signing-keys": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            201: components["responses"]["200-9"];
        };
    };
    get_cluster_time: {
        parameters: {
            query?: never;
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The comparison */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ClusterTimePreview"];
                };
            };
        };
    };
    put_cluster_time: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SetTimeBody"];
            };
        };
        responses: {
            /** @description The comparison afterwards */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ClusterTimeCheck"];
                };
            };
        };
    };
    "get_customer-counts": {
        parameters: {
            query?: {
                /** @description Beginnings of words in the name or e-mail address, part of a phone number, or a whole booking reference */
                q?: components["parameters"]["q"];
                /** @description Only with this tag */
                tag?: components["parameters"]["tag"];
                /** @description Only with consent to marketing by `email`, `post`, `phone` or `sms` */
                consent?: components["parameters"]["consent"];
                /** @description Only with tickets for this event */
                bought?: components["parameters"]["bought"];
                /** @description Only those who came to this event */
                came?: components["parameters"]["came"];
                /** @description Only with at least this many visits */
                visits?: components["parameters"]["visits"];
                /** @description Only those who came, but not in this many months, and have booked nothing */
                lapsed_months?: components["parameters"]["lapsed_months"];
                /** @description Only with a visit in this many days */
                coming_days?: components["parameters"]["coming_days"];
                /** @description Only with or without access needs */
                access_needs?: components["parameters"]["access_needs"];
                /** @description Only institutions, or only people */
                institution?: components["parameters"]["institution"];
                /** @description Only with an amount that is `unpaid` or `owed`, or with `credit` */
                balance?: components["parameters"]["balance"];
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The counts */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["CustomerCounts"];
                };
            };
        };
    };
    "get_customer-duplicates": {
        parameters: {
            query?: {
                /** @description Only those of this customer */
                customer?: string;
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Pairs of customers, with what they have in common */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Duplicates"];
                };
            };
        };
    };
    "get_customer-export": {
        parameters: {
            query?: {
                /** @description Beginnings of words in the name or e-mail address, part of a phone number, or a whole booking reference */
                q?: components["parameters"]["q"];
                /** @description Only with this tag */
                tag?: components["parameters"]["tag"];
                /** @description Only with consent to marketing by `email`, `post`, `phone` or `sms` */
                consent?: components["parameters"]["consent"];
                /** @description Only with tickets for this event */
                bought?: components["parameters"]["bought"];
                /** @description Only those who came to this event */
                came?: components["parameters"]["came"];
                /** @description Only with at least this many visits */
                visits?: components["parameters"]["visits"];
                /** @description Only those who came, but not in this many months, and have booked nothing */
                lapsed_months?: components["parameters"]["lapsed_months"];
                /** @description Only with a visit in this many days */
                coming_days?: components["parameters"]["coming_days"];
                /** @description Only with or without access needs */
                access_needs?: components["parameters"]["access_needs"];
                /** @description Only institutions, or only people */
                institution?: components["parameters"]["institution"];
                /** @description Only with an amount that is `unpaid` or `owed`, or with `credit` */
                balance?: components["parameters"]["balance"];
                /** @description `csv` (the default) or `xlsx` */
                format?: string;
                /** @description Language of the headings */
                language?: string;
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description One row for each customer */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet": string;
                    "text/csv": string;
                };
            };
        };
    };
    "post_customer-imports": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["CustomerImport"];
            };
        };
        responses: {
            /** @description The result of each row */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["CustomerImportResult"];
                };
            };
        };
    };
    "get_customer-settings": {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-10"];
        };
    };
    "patch_customer-settings": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
                /** @description The `ETag` of the version you changed. After a 412, read the resource again and send your change with a new `Idempotency-Key`: the old key repeats the 412. */
                "If-Match"?: components["parameters"]["If-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["CustomerSettings"];
            };
        };
        responses: {
            200: components["responses"]["200-10"];
        };
    };
    get_customers: {
        parameters: {
            query?: {
                /** @description Beginnings of words in the name or e-mail address, part of a phone number, or a whole booking reference */
                q?: components["parameters"]["q"];
                /** @description Only with this tag */
                tag?: components["parameters"]["tag"];
                /** @description Only with consent to marketing by `email`, `post`, `phone` or `sms` */
                consent?: components["parameters"]["consent"];
                /** @description Only with tickets for this event */
                bought?: components["parameters"]["bought"];
                /** @description Only those who came to this event */
                came?: components["parameters"]["came"];
                /** @description Only with at least this many visits */
                visits?: components["parameters"]["visits"];
                /** @description Only those who came, but not in this many months, and have booked nothing */
                lapsed_months?: components["parameters"]["lapsed_months"];
                /** @description Only with a visit in this many days */
                coming_days?: components["parameters"]["coming_days"];
                /** @description Only with or without access needs */
                access_needs?: components["parameters"]["access_needs"];
                /** @description Only institutions, or only people */
                institution?: components["parameters"]["institution"];
                /** @description Only with an amount that is `unpaid` or `owed`, or with `credit` */
                balance?: components["parameters"]["balance"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
                /** @description Maximum number of items; 20 by default */
                limit?: number;
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of customers */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Customers"];
                };
            };
        };
    };
    post_customers: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["CustomerDetails"];
            };
        };
        responses: {
            201: components["responses"]["201-4"];
        };
    };
    get_customers_customer: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the customer */
                customer: components["parameters"]["customer"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["201-4"];
        };
    };
    patch_customers_customer: {
        parameters: {
            query?: {
                /** @description Also give the new name, e-mail address and phone number to the customer's upcoming orders, reservations and waitlist entries */
                update_bookings?: boolean;
            };
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
                /** @description The `ETag` of the version you changed. After a 412, read the resource again and send your change with a new `Idempotency-Key`: the old key repeats the 412. */
                "If-Match"?: components["parameters"]["If-Match"];
            };
            path: {
                /** @description ID of the customer */
                customer: components["parameters"]["customer"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["CustomerDetails"];
            };
        };
        responses: {
            200: components["responses"]["201-4"];
        };
    };
    post_customers_customer_bookings_preview: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the customer */
                customer: components["parameters"]["customer"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["CustomerDetails"];
            };
        };
        responses: {
            /** @description The numbers */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["UpdatedBookings"];
                };
            };
        };
    };
    post_customers_customer_consents: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the customer */
                customer: components["parameters"]["customer"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["MarketingAnswer"];
            };
        };
        responses: {
            200: components["responses"]["201-4"];
        };
    };
    delete_customers_customer_duplicates_other: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the customer */
                customer: components["parameters"]["customer"];
                /** @description ID of the other customer */
                other: components["parameters"]["other"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["201-4"];
        };
    };
    put_customers_customer_merges_other: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the customer */
                customer: components["parameters"]["customer"];
                /** @description ID of the other customer */
                other: components["parameters"]["other"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["201-4"];
        };
    };
    delete_customers_customer_merges_other: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the customer */
                customer: components["parameters"]["customer"];
                /** @description ID of the other customer */
                other: components["parameters"]["other"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["201-4"];
        };
    };
    get_customers_customer_merges_other_preview: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the customer */
                customer: components["parameters"]["customer"];
                /** @description ID of the other customer */
                other: components["parameters"]["other"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The customer after the merge */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["MergePreview"];
                };
            };
        };
    };
    post_customers_customer_merges_other_undo: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the customer */
                customer: components["parameters"]["customer"];
                /** @description ID of the other customer */
                other: components["parameters"]["other"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["UndoMergeBody"];
            };
        };
        responses: {
            200: components["responses"]["201-4"];
        };
    };
    post_customers_customer_merges_other_undo_preview: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the customer */
                customer: components["parameters"]["customer"];
                /** @description ID of the other customer */
                other: components["parameters"]["other"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["UndoMergeBody"];
            };
        };
        responses: {
            /** @description What can be corrected */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["UndoMergePreview"];
                };
            };
        };
    };
    put_customers_customer_orders_order: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the customer */
                customer: components["parameters"]["customer"];
                /** @description ID of the order */
                order: components["parameters"]["order"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["201-4"];
        };
    };
    "post_description-previews": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["DescriptionBody"];
            };
        };
        responses: {
            /** @description The description as an event's page would show it */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["DescriptionPreview"];
                };
            };
        };
    };
    "get_desk-settings": {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-11"];
        };
    };
    "put_desk-settings": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["DeskSettingsBody"];
            };
        };
        responses: {
            200: components["responses"]["200-11"];
        };
    };
    get_disputes: {
        parameters: {
            query?: {
                /** @description `oldest` (the default) or `newest` first */
                sort?: components["parameters"]["sort"];
                /** @description `open`: with an undecided dispute. `to_do`: also those with a chargeback that is not written off, and with `repaid_twice`, valid tickets for a later showtime or a gift voucher that can be spent */
                state?: string;
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of orders */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_DisputedOrder"];
                };
            };
        };
    };
    "get_event-figures": {
        parameters: {
            query: {
                /** @description What follows the `#` in the link */
                token: string;
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The figures */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["EventFigures"];
                };
            };
        };
    };
    get_events: {
        parameters: {
            query?: {
                /** @description `oldest` (the default) or `newest` first */
                sort?: components["parameters"]["sort"];
                /** @description Only of this organization */
                organization?: components["parameters"]["organization-3"];
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of events */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_Event"];
                };
            };
        };
    };
    post_events: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["EventBody"];
            };
        };
        responses: {
            201: components["responses"]["201-5"];
        };
    };
    get_events_event: {
        parameters: {
            query?: {
                /** @description Also return the descriptions as the event's page shows them */
                html?: boolean;
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the event */
                event: components["parameters"]["event"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["201-5"];
        };
    };
    delete_events_event: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the event */
                event: components["parameters"]["event"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            204: components["responses"]["204-2"];
        };
    };
    patch_events_event: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
                /** @description The `ETag` of the version you changed. After a 412, read the resource again and send your change with a new `Idempotency-Key`: the old key repeats the 412. */
                "If-Match"?: components["parameters"]["If-Match"];
            };
            path: {
                /** @description ID of the event */
                event: components["parameters"]["event"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["EventPatch"];
            };
        };
        responses: {
            200: components["responses"]["201-5"];
        };
    };
    get_events_event_check: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the event */
                event: components["parameters"]["event"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The result */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["EventCheck"];
                };
            };
        };
    };
    get_events_event_jsonld: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the event */
                event: components["parameters"]["event"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description JSON-LD */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/ld+json": Record<string, never>;
                };
            };
        };
    };
    "get_events_event_promoter-link": {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the event */
                event: components["parameters"]["event"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-12"];
        };
    };
    "put_events_event_promoter-link": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the event */
                event: components["parameters"]["event"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-12"];
        };
    };
    "delete_events_event_promoter-link": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the event */
                event: components["parameters"]["event"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            204: components["responses"]["204-4"];
        };
    };
    get_events_event_showtimes: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the event */
                event: components["parameters"]["event"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of showtimes */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_Showtime"];
                };
            };
        };
    };
    post_events_event_showtimes: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the event */
                event: components["parameters"]["event"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ShowtimeBody"];
            };
        };
        responses: {
            201: components["responses"]["201-6"];
        };
    };
    post_events_event_showtimes_series: {
        parameters: {
            query?: {
                /** @description Return the result without creating anything */
                preview?: boolean;
            };
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the event */
                event: components["parameters"]["event"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SeriesBody"];
            };
        };
        responses: {
            /** @description With `preview=true`: what would be created */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Series"];
                };
            };
            /** @description The showtimes */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Series"];
                };
            };
        };
    };
    get_events_event_widget: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the event */
                event: components["parameters"]["event"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The widget's settings */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Widget"];
                };
            };
        };
    };
    "post_gift-balance": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["GiftBalanceBody"];
            };
        };
        responses: {
            /** @description The balance */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["GiftBalance"];
                };
            };
        };
    };
    "post_gift-orders": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["GiftOrderBody"];
            };
        };
        responses: {
            /** @description The order and its token */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["GiftOrder"];
                };
            };
        };
    };
    "get_gift-shop": {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-13"];
        };
    };
    "put_gift-shop": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["GiftShop"];
            };
        };
        responses: {
            200: components["responses"]["200-13"];
        };
    };
    "get_gift-vouchers": {
        parameters: {
            query?: {
                /** @description Only the one with this code, with or without its hyphens */
                code?: string;
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of vouchers */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_GiftVoucher"];
                };
            };
        };
    };
    "post_gift-vouchers": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["GiftVoucherBody"];
            };
        };
        responses: {
            201: components["responses"]["201-7"];
        };
    };
    "get_gift-vouchers_gift": {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the gift */
                gift: components["parameters"]["gift"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["201-7"];
        };
    };
    "post_gift-vouchers_gift_block": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the gift */
                gift: components["parameters"]["gift"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["GiftBlockBody"];
            };
        };
        responses: {
            200: components["responses"]["201-7"];
        };
    };
    "get_gift-vouchers_gift_payments": {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the gift */
                gift: components["parameters"]["gift"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The posting, if there is one */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ManualPostings"];
                };
            };
        };
    };
    "get_gift-vouchers_gift_receipts": {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the gift */
                gift: components["parameters"]["gift"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-14"];
        };
    };
    "post_gift-vouchers_gift_replace": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the gift */
                gift: components["parameters"]["gift"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["GiftReplacementBody"];
            };
        };
        responses: {
            /** @description The new voucher */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["GiftVoucher"];
                };
            };
        };
    };
    "post_gift-vouchers_gift_unblock": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the gift */
                gift: components["parameters"]["gift"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["GiftBlockBody"];
            };
        };
        responses: {
            200: components["responses"]["201-7"];
        };
    };
    "post_gift-vouchers_gift_void": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the gift */
                gift: components["parameters"]["gift"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["GiftVoidBody"];
            };
        };
        responses: {
            200: components["responses"]["201-7"];
        };
    };
    get_holds_hold: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the hold */
                hold: components["parameters"]["hold"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-15"];
        };
    };
    delete_holds_hold: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the hold */
                hold: components["parameters"]["hold"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The hold's new state */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ReleasedHold"];
                };
            };
        };
    };
    patch_holds_hold: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the hold */
                hold: components["parameters"]["hold"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["HoldBody"];
            };
        };
        responses: {
            200: components["responses"]["200-15"];
        };
    };
    post_holds_hold_extend: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the hold */
                hold: components["parameters"]["hold"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-15"];
        };
    };
    get_images: {
        parameters: {
            query?: {
                /** @description `oldest` (the default) or `newest` first */
                sort?: components["parameters"]["sort"];
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of images */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_Image"];
                };
            };
        };
    };
    post_images: {
        parameters: {
            query?: {
                /** @description For a logo or an icon: if it is transparent, `files` has one PNG of up to 640 pixels instead */
                transparent?: boolean;
            };
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "image/jpeg": string;
                "image/png": string;
                "image/webp": string;
            };
        };
        responses: {
            201: components["responses"]["201-8"];
        };
    };
    get_images_image: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the image */
                image: components["parameters"]["image"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["201-8"];
        };
    };
    patch_images_image: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
                /** @description The `ETag` of the version you changed. After a 412, read the resource again and send your change with a new `Idempotency-Key`: the old key repeats the 412. */
                "If-Match"?: components["parameters"]["If-Match"];
            };
            path: {
                /** @description ID of the image */
                image: components["parameters"]["image"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ImageChange"];
            };
        };
        responses: {
            200: components["responses"]["201-8"];
        };
    };
    "get_invoice-settings": {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-16"];
        };
    };
    "put_invoice-settings": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["InvoiceSettings"];
            };
        };
        responses: {
            200: components["responses"]["200-16"];
        };
    };
    get_invoices: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of invoices and credit notes */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_Invoice"];
                };
            };
        };
    };
    get_invoices_invoice: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the invoice */
                invoice: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The invoice */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Invoice"];
                    "application/pdf": string;
                    "application/xml": string;
                };
            };
        };
    };
    get_keys: {
        parameters: {
            query?: {
                /** @description `oldest` (the default) or `newest` first */
                sort?: components["parameters"]["sort"];
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of API keys, without their secrets */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_ApiKey"];
                };
            };
        };
    };
    post_keys: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["KeyBody"];
            };
        };
        responses: {
            201: components["responses"]["201-2"];
        };
    };
    delete_keys_key: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the key */
                key: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            204: components["responses"]["204-4"];
        };
    };
    get_ledger: {
        parameters: {
            query?: {
                /** @description First day */
                from?: components["parameters"]["from-2"];
                /** @description Last day */
                until?: components["parameters"]["until-2"];
                /** @description IANA name; UTC by default */
                time_zone?: components["parameters"]["time_zone"];
                /** @description As it was at this log index */
                index?: components["parameters"]["index"];
                /** @description `csv` or `xlsx` */
                format?: string;
                /** @description `en`, `de`, `fr` or `tr` */
                language?: components["parameters"]["language"];
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The file */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet": string;
                    "text/csv": string;
                };
            };
        };
    };
    get_live: {
        parameters: {
            query?: never;
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: never;
    };
    "get_lost-sales": {
        parameters: {
            query?: {
                /** @description `oldest` (the default) or `newest` first */
                sort?: components["parameters"]["sort"];
                /** @description `open` (the default) or `dismissed` */
                state?: string;
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of lost sales */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_LostSale"];
                };
            };
        };
    };
    "get_lost-sales-search": {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description How far it has come */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["LostSalesSearch"];
                };
            };
        };
    };
    "post_lost-sales-search": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The search has begun */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    "post_lost-sales_order_decision": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the order */
                order: components["parameters"]["order"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["LostSaleBody"];
            };
        };
        responses: {
            /** @description Done */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    get_mails: {
        parameters: {
            query?: {
                /** @description Only of this organization */
                organization?: components["parameters"]["organization-3"];
                /** @description Only `waiting`, `sent` or `failed` */
                state?: string;
                /** @description Only to addresses that contain this */
                to?: string;
                /** @description `oldest` (the default) or `newest` first */
                sort?: components["parameters"]["sort"];
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of e-mails and messages */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_Mail"];
                };
            };
        };
    };
    post_mails_mail_retry: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the mail */
                mail: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description It will be sent shortly */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    "post_marketing-consent": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["MarketingLinkAnswer"];
            };
        };
        responses: {
            204: components["responses"]["204"];
        };
    };
    post_messages_message_stop: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the message */
                message: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-17"];
        };
    };
    get_months_month: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the month */
                month: components["parameters"]["month"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The month */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Month"];
                };
            };
        };
    };
    post_months_month_close: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the month */
                month: components["parameters"]["month"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["MonthClosing"];
            };
        };
        responses: {
            /** @description The closed month */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Month"];
                };
            };
        };
    };
    get_months_month_download: {
        parameters: {
            query?: {
                /** @description `en`, `de`, `fr` or `tr` */
                language?: components["parameters"]["language"];
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the month */
                month: components["parameters"]["month"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-18"];
        };
    };
    get_openapi_json: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description An OpenAPI 3.1 document */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Record<string, never>;
                };
            };
        };
    };
    get_orders: {
        parameters: {
            query?: {
                /** @description A booking reference or ticket number, in any case, with or without spaces and dashes */
                booking_reference?: components["parameters"]["booking_reference"];
                /** @description Only of this customer */
                customer?: components["parameters"]["customer-2"];
                /** @description Only for this showtime */
                showtime?: components["parameters"]["showtime"];
                /** @description Only the current order of this seat; needs `showtime` */
                place?: components["parameters"]["place"];
                /** @description Only for this event */
                event?: components["parameters"]["event-2"];
                /** @description Only in this state */
                state?: components["parameters"]["state"];
                /** @description Part of the buyer's name or e-mail address, or a whole booking reference */
                buyer?: components["parameters"]["buyer"];
                /** @description The buyer's whole e-mail address */
                email?: components["parameters"]["email"];
                /** @description Part of the staff's note */
                note?: components["parameters"]["note"];
                /** @description Placed at this time or later */
                placed_from?: components["parameters"]["placed_from"];
                /** @description Placed before this time */
                placed_until?: components["parameters"]["placed_until"];
                /** @description With an `updated_at` at or after this time */
                changed_since?: components["parameters"]["changed_since"];
                /** @description `oldest` (the default) or `newest` first */
                sort?: components["parameters"]["sort"];
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-3"];
        };
    };
    post_orders: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["OrderBody"];
            };
        };
        responses: {
            201: components["responses"]["201-9"];
        };
    };
    "get_orders-to-invoice": {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-3"];
        };
    };
    get_orders_csv: {
        parameters: {
            query?: {
                /** @description A booking reference or ticket number, in any case, with or without spaces and dashes */
                booking_reference?: components["parameters"]["booking_reference"];
                /** @description Only for this showtime */
                showtime?: components["parameters"]["showtime"];
                /** @description Only the current order of this seat; needs `showtime` */
                place?: components["parameters"]["place"];
                /** @description Only for this event */
                event?: components["parameters"]["event-2"];
                /** @description Only in this state */
                state?: components["parameters"]["state"];
                /** @description Part of the buyer's name or e-mail address, or a whole booking reference */
                buyer?: components["parameters"]["buyer"];
                /** @description The buyer's whole e-mail address */
                email?: components["parameters"]["email"];
                /** @description Part of the staff's note */
                note?: components["parameters"]["note"];
                /** @description Placed at this time or later */
                placed_from?: components["parameters"]["placed_from"];
                /** @description Placed before this time */
                placed_until?: components["parameters"]["placed_until"];
                /** @description With an `updated_at` at or after this time */
                changed_since?: components["parameters"]["changed_since"];
                /** @description `oldest` (the default) or `newest` first */
                sort?: components["parameters"]["sort"];
                /** @description For people: `en`, `de`, `fr` or `tr`, optionally with a country */
                language?: string;
                /** @description For people: one line for each `order` (the default) or `ticket` */
                each?: string;
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-6"];
        };
    };
    post_orders_find: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["FindBody"];
            };
        };
        responses: {
            /** @description An e-mail will be sent if there are orders */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    get_orders_order: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the order */
                order: components["parameters"]["order"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["201-9"];
        };
    };
    patch_orders_order: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
                /** @description The `ETag` of the version you changed. After a 412, read the resource again and send your change with a new `Idempotency-Key`: the old key repeats the 412. */
                "If-Match"?: components["parameters"]["If-Match"];
            };
            path: {
                /** @description ID of the order */
                order: components["parameters"]["order"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["OrderChange"];
            };
        };
        responses: {
            200: components["responses"]["201-9"];
        };
    };
    get_orders_order_calendar_ics: {
        parameters: {
            query?: {
                /** @description Only this showtime, and those that the order has no tickets for any more */
                showtime?: string;
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the order */
                order: components["parameters"]["order"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-19"];
        };
    };
    post_orders_order_cancel: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the order */
                order: components["parameters"]["order"];
            };
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/json": components["schemas"]["CancelBody"] | null;
            };
        };
        responses: {
            200: components["responses"]["201-9"];
        };
    };
    patch_orders_order_contact: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
                /** @description The `ETag` of the version you changed. After a 412, read the resource again and send your change with a new `Idempotency-Key`: the old key repeats the 412. */
                "If-Match"?: components["parameters"]["If-Match"];
            };
            path: {
                /** @description ID of the order */
                order: components["parameters"]["order"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ContactPatch"];
            };
        };
        responses: {
            /** @description The buyer's contact details */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Contact"];
                };
            };
        };
    };
    post_orders_order_exchanges: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the order */
                order: components["parameters"]["order"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ExchangeBody"];
            };
        };
        responses: {
            201: components["responses"]["201-9"];
        };
    };
    post_orders_order_exchanges_preview: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the order */
                order: components["parameters"]["order"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ExchangeBody"];
            };
        };
        responses: {
            /** @description The difference */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ExchangePreview"];
                };
            };
        };
    };
    get_orders_order_exchanges_proposals: {
        parameters: {
            query?: {
                /** @description Ticket IDs with commas; by default all valid ones */
                tickets?: string;
                /** @description By default that of the first ticket */
                event?: string;
                /** @description Starting at this time or later */
                from?: components["schemas"]["Time"];
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the order */
                order: components["parameters"]["order"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of dates */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_ExchangeProposal"];
                };
            };
        };
    };
    delete_orders_order_exchanges_exchange: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the order */
                order: components["parameters"]["order"];
                /** @description ID of the exchange */
                exchange: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["201-9"];
        };
    };
    get_orders_order_invoices: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the order */
                order: components["parameters"]["order"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Invoices and credit notes */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["OrderInvoices"];
                };
            };
        };
    };
    post_orders_order_invoices: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the order */
                order: components["parameters"]["order"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["InvoiceBody"];
            };
        };
        responses: {
            /** @description The invoice */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Invoice"];
                };
            };
        };
    };
    post_orders_order_invoices_preview: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the order */
                order: components["parameters"]["order"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["InvoiceBody"];
            };
        };
        responses: {
            /** @description The invoice as it would be issued, and what it lacks */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["InvoicePreview"];
                };
            };
        };
    };
    get_orders_order_letters: {
        parameters: {
            query?: {
                /** @description `oldest` (the default) or `newest` first */
                sort?: components["parameters"]["sort"];
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the order */
                order: components["parameters"]["order"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of e-mails */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_OrderLetter"];
                };
            };
        };
    };
    post_orders_order_letters: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the order */
                order: components["parameters"]["order"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            202: components["responses"]["202"];
        };
    };
    get_orders_order_options: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the order */
                order: components["parameters"]["order"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description What the caller may do now */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["OrderOptions"];
                };
            };
        };
    };
    get_orders_order_payments: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the order */
                order: components["parameters"]["order"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-20"];
        };
    };
    post_orders_order_payments: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the order */
                order: components["parameters"]["order"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["InvoicePaymentBody"];
            };
        };
        responses: {
            201: components["responses"]["201-9"];
        };
    };
    post_orders_order_payouts: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the order */
                order: components["parameters"]["order"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["PayoutBody"];
            };
        };
        responses: {
            201: components["responses"]["201-9"];
        };
    };
    get_orders_order_receipts: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the order */
                order: components["parameters"]["order"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-14"];
        };
    };
    post_orders_order_refunds: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the order */
                order: components["parameters"]["order"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["RefundBody"];
            };
        };
        responses: {
            201: components["responses"]["201-9"];
        };
    };
    post_orders_order_refunds_preview: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the order */
                order: components["parameters"]["order"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["RefundBody"];
            };
        };
        responses: {
            /** @description The amount */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["RefundPreview"];
                };
            };
        };
    };
    post_orders_order_reissue: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the order */
                order: components["parameters"]["order"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ReissueBody"];
            };
        };
        responses: {
            200: components["responses"]["201-9"];
        };
    };
    post_orders_order_returns: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the order */
                order: components["parameters"]["order"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ReturnsBody"];
            };
        };
        responses: {
            200: components["responses"]["201-9"];
        };
    };
    get_orders_order_tickets: {
        parameters: {
            query?: {
                /** @description Only those for this showtime */
                showtime?: string;
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the order */
                order: components["parameters"]["order"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The tickets */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_Ticket"];
                    "application/pdf": string;
                };
            };
        };
    };
    post_orders_order_withdrawal: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the order */
                order: components["parameters"]["order"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["201-9"];
        };
    };
    "put_orders_order_write-off": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the order */
                order: components["parameters"]["order"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["201-9"];
        };
    };
    "delete_orders_order_write-off": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the order */
                order: components["parameters"]["order"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["201-9"];
        };
    };
    get_organizations: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of organizations */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_Organization"];
                };
            };
        };
    };
    post_organizations: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["OrganizationBody"];
            };
        };
        responses: {
            /** @description The organization with its first API key */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Organization"];
                };
            };
        };
    };
    get_organizations_organization: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-21"];
        };
    };
    patch_organizations_organization: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
                /** @description The `ETag` of the version you changed. After a 412, read the resource again and send your change with a new `Idempotency-Key`: the old key repeats the 412. */
                "If-Match"?: components["parameters"]["If-Match"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["BrandPatch"];
            };
        };
        responses: {
            200: components["responses"]["200-21"];
        };
    };
    post_organizations_organization_erasures: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ErasureBody"];
            };
        };
        responses: {
            /** @description What was erased, or would be */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Erasure"];
                };
            };
        };
    };
    get_organizations_organization_events_atom: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description An Atom feed */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/atom+xml": string;
                };
            };
        };
    };
    get_organizations_organization_events_ics: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-19"];
        };
    };
    get_organizations_organization_example: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The example, or null */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ExampleFound"];
                };
            };
        };
    };
    post_organizations_organization_example: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ExampleBody"];
            };
        };
        responses: {
            /** @description The example */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ExampleFound"];
                };
            };
        };
    };
    delete_organizations_organization_example: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The example is being removed */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    get_organizations_organization_export: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-18"];
        };
    };
    get_organizations_organization_export_progress: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The progress */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ExportProgress"];
                };
            };
        };
    };
    "get_organizations_organization_gift-shop": {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description What can be bought */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["GiftShopOffer"];
                };
            };
        };
    };
    get_organizations_organization_imports: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The number of buyers */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Imports"];
                };
            };
        };
    };
    post_organizations_organization_imports: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ImportBody"];
            };
        };
        responses: {
            /** @description The result */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Import"];
                };
            };
        };
    };
    post_organizations_organization_imports_tickets: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The number of e-mails */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ImportedSent"];
                };
            };
        };
    };
    get_organizations_organization_invitations: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of invitations */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_Invitation"];
                };
            };
        };
    };
    post_organizations_organization_invitations: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["InvitationBody"];
            };
        };
        responses: {
            /** @description The invitation */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Invitation"];
                };
            };
        };
    };
    delete_organizations_organization_invitations_link: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
                /** @description ID of the invitation */
                link: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            204: components["responses"]["204-4"];
        };
    };
    get_organizations_organization_members: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of members */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_Member"];
                };
            };
        };
    };
    delete_organizations_organization_members_user: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
                /** @description User ID */
                user: components["parameters"]["user"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            204: components["responses"]["204-3"];
        };
    };
    patch_organizations_organization_members_user: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
                /** @description The `ETag` of the version you changed. After a 412, read the resource again and send your change with a new `Idempotency-Key`: the old key repeats the 412. */
                "If-Match"?: components["parameters"]["If-Match"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
                /** @description User ID */
                user: components["parameters"]["user"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["MemberPatch"];
            };
        };
        responses: {
            /** @description The member */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Member"];
                };
            };
        };
    };
    post_organizations_organization_members_user_ownership: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
                /** @description User ID */
                user: components["parameters"]["user"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The new owner */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Member"];
                };
            };
        };
    };
    "get_organizations_organization_message-settings": {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-22"];
        };
    };
    "put_organizations_organization_message-settings": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["MessageSettings"];
            };
        };
        responses: {
            200: components["responses"]["200-22"];
        };
    };
    "get_organizations_organization_payment-method": {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The method */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PaymentMethod"];
                };
            };
        };
    };
    "get_organizations_organization_quiet-hours": {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-23"];
        };
    };
    "put_organizations_organization_quiet-hours": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["QuietHours"];
            };
        };
        responses: {
            200: components["responses"]["200-23"];
        };
    };
    get_organizations_organization_retention: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-24"];
        };
    };
    put_organizations_organization_retention: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["Retention"];
            };
        };
        responses: {
            200: components["responses"]["200-24"];
        };
    };
    get_organizations_organization_sites: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-25"];
        };
    };
    put_organizations_organization_sites: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["Sites"];
            };
        };
        responses: {
            200: components["responses"]["200-25"];
        };
    };
    get_organizations_organization_templates: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The templates */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Templates"];
                };
            };
        };
    };
    get_organizations_organization_templates_occasion_language: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
                /** @description What the e-mail is about, such as `tickets` */
                occasion: components["parameters"]["occasion"];
                /** @description Language code, such as `en` */
                language: components["parameters"]["language-2"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The draft, or the template in use */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Template"];
                };
            };
        };
    };
    put_organizations_organization_templates_occasion_language: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
                /** @description What the e-mail is about, such as `tickets` */
                occasion: components["parameters"]["occasion"];
                /** @description Language code, such as `en` */
                language: components["parameters"]["language-2"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["Wording"];
            };
        };
        responses: {
            /** @description The draft */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Template"];
                };
            };
        };
    };
    delete_organizations_organization_templates_occasion_language: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
                /** @description What the e-mail is about, such as `tickets` */
                occasion: components["parameters"]["occasion"];
                /** @description Language code, such as `en` */
                language: components["parameters"]["language-2"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The built-in template */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Template"];
                };
            };
        };
    };
    get_organizations_organization_templates_occasion_language_page: {
        parameters: {
            query?: {
                /** @description An order's ID; by default the latest order */
                order?: components["parameters"]["order-2"];
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
                /** @description What the e-mail is about, such as `tickets` */
                occasion: components["parameters"]["occasion"];
                /** @description Language code, such as `en` */
                language: components["parameters"]["language-2"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200"];
        };
    };
    get_organizations_organization_templates_occasion_language_preview: {
        parameters: {
            query?: {
                /** @description An order's ID; by default the latest order */
                order?: components["parameters"]["order-2"];
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
                /** @description What the e-mail is about, such as `tickets` */
                occasion: components["parameters"]["occasion"];
                /** @description Language code, such as `en` */
                language: components["parameters"]["language-2"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The e-mail */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["TemplatePreview"];
                };
            };
        };
    };
    post_organizations_organization_templates_occasion_language_test: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
                /** @description What the e-mail is about, such as `tickets` */
                occasion: components["parameters"]["occasion"];
                /** @description Language code, such as `en` */
                language: components["parameters"]["language-2"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["TemplateTest"];
            };
        };
        responses: {
            202: components["responses"]["202"];
        };
    };
    post_organizations_organization_templates_occasion_language_use: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
                /** @description What the e-mail is about, such as `tickets` */
                occasion: components["parameters"]["occasion"];
                /** @description Language code, such as `en` */
                language: components["parameters"]["language-2"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The template in use */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Template"];
                };
            };
        };
    };
    "get_organizations_organization_ticket-keys": {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-26"];
        };
    };
    "post_organizations_organization_ticket-keys": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            201: components["responses"]["200-26"];
        };
    };
    get_packages: {
        parameters: {
            query?: {
                /** @description Only of this organization */
                organization?: components["parameters"]["organization-3"];
                /** @description Only with a showtime of this event */
                event?: string;
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of packages */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_Package"];
                };
            };
        };
    };
    post_packages: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewPackage"];
            };
        };
        responses: {
            201: components["responses"]["201-10"];
        };
    };
    post_packages_preview: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewPackage"];
            };
        };
        responses: {
            /** @description The package as it would be */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Package"];
                };
            };
        };
    };
    get_packages_package: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the package */
                package: components["parameters"]["package"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["201-10"];
        };
    };
    delete_packages_package: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the package */
                package: components["parameters"]["package"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            204: components["responses"]["204-2"];
        };
    };
    patch_packages_package: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
                /** @description The `ETag` of the version you changed. After a 412, read the resource again and send your change with a new `Idempotency-Key`: the old key repeats the 412. */
                "If-Match"?: components["parameters"]["If-Match"];
            };
            path: {
                /** @description ID of the package */
                package: components["parameters"]["package"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewPackage"];
            };
        };
        responses: {
            200: components["responses"]["201-10"];
        };
    };
    post_packages_package_holds: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the package */
                package: components["parameters"]["package"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["HoldBody"];
            };
        };
        responses: {
            201: components["responses"]["200-15"];
        };
    };
    get_packages_package_seats: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the package */
                package: components["parameters"]["package"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The states */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PackageSeats"];
                };
            };
        };
    };
    "get_payment-alerts": {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Your organization's alerts */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PaymentAlerts"];
                };
            };
        };
    };
    "post_payment-options": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["PaymentOptionsBody"];
            };
        };
        responses: {
            /** @description What is due, and how it can be paid */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PaymentOptions"];
                };
            };
        };
    };
    "get_payment-status": {
        parameters: {
            query: {
                /** @description What replaced `{PAYMENT_STATUS_TOKEN}` in the order's `return_url` */
                token: string;
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The order's state */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PaymentStatus"];
                };
            };
        };
    };
    post_payments_webhook: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": Record<string, never>;
            };
        };
        responses: {
            200: components["responses"]["200-27"];
        };
    };
    post_payments_webhook_organization: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the organization */
                organization: components["parameters"]["organization"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": Record<string, never>;
            };
        };
        responses: {
            200: components["responses"]["200-27"];
        };
    };
    get_payouts: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-3"];
        };
    };
    get_plans_plan: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the plan */
                plan: components["parameters"]["plan"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-28"];
        };
    };
    delete_plans_plan: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the plan */
                plan: components["parameters"]["plan"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            204: components["responses"]["204-3"];
        };
    };
    post_plans_plan_capacity: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the plan */
                plan: components["parameters"]["plan"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["CapacityBody"];
            };
        };
        responses: {
            /** @description A version that the venue already has */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Plan"];
                };
            };
            /** @description A new version */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Plan"];
                };
            };
        };
    };
    get_plans_plan_export: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the plan */
                plan: components["parameters"]["plan"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The plan in the open format */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Record<string, never>;
                };
            };
        };
    };
    get_plans_plan_geometry: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the plan */
                plan: components["parameters"]["plan"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The geometry */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Geometry"];
                };
            };
        };
    };
    "post_postings_posting_method-changes": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the posting */
                posting: components["parameters"]["posting"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["MethodChangeBody"];
            };
        };
        responses: {
            201: components["responses"]["201-11"];
        };
    };
    post_postings_posting_reversal: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the posting */
                posting: components["parameters"]["posting"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ReversalBody"];
            };
        };
        responses: {
            201: components["responses"]["201-11"];
        };
    };
    "get_price-defaults": {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-29"];
        };
    };
    "put_price-defaults": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["PriceDefaults"];
            };
        };
        responses: {
            200: components["responses"]["200-29"];
        };
    };
    "get_report-schedule": {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-30"];
        };
    };
    "put_report-schedule": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ReportSchedule"];
            };
        };
        responses: {
            200: components["responses"]["200-30"];
        };
    };
    get_reports: {
        parameters: {
            query?: {
                /** @description What to group by */
                by?: components["schemas"]["ReportBy"];
                /** @description First day */
                from?: components["parameters"]["from-2"];
                /** @description Last day */
                until?: components["parameters"]["until-2"];
                /** @description IANA name; UTC by default */
                time_zone?: components["parameters"]["time_zone"];
                /** @description The days on which tickets were `sold` (the default), or shows `played` */
                basis?: string;
                /** @description With `by=method`: divide an order among its payment methods instead of putting it under `mixed`. The default for `csv` and `xlsx` */
                split?: boolean;
                /** @description Only for this event */
                event?: components["parameters"]["event-2"];
                /** @description Only for this showtime */
                showtime?: components["parameters"]["showtime"];
                /** @description As it was at this log index */
                index?: components["parameters"]["index"];
                /** @description `json`, `csv` or `xlsx` */
                format?: string;
                /** @description `en`, `de`, `fr` or `tr` */
                language?: components["parameters"]["language"];
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The report */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Report"];
                    "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet": string;
                    "text/csv": string;
                };
            };
        };
    };
    get_reservations: {
        parameters: {
            query?: {
                /** @description Only for this showtime */
                showtime?: components["parameters"]["showtime"];
                /** @description Part of the name, e-mail address or phone number */
                buyer?: string;
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of reservations */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_Reservation"];
                };
            };
        };
    };
    post_reservations: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ReservationBody"];
            };
        };
        responses: {
            /** @description The reservation */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Reservation"];
                };
            };
        };
    };
    post_reservations_preview: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ReservationBody"];
            };
        };
        responses: {
            /** @description What it would cost */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ReservationPreview"];
                };
            };
        };
    };
    get_sales: {
        parameters: {
            query: {
                /**
                 * @description First day
                 * @example 2026-12-01
                 */
                from: string;
                /**
                 * @description Last day
                 * @example 2026-12-31
                 */
                until: string;
                /** @description IANA name; UTC by default */
                time_zone?: components["parameters"]["time_zone"];
                /** @description Only of this event */
                event?: string;
                /** @description Only of this showtime */
                showtime?: string;
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Every day of the period */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Sales"];
                };
            };
        };
    };
    get_search: {
        parameters: {
            query?: {
                /** @description Search words: up to 200 characters and 16 words */
                q?: string;
                /** @description Only of this organization */
                organization?: components["parameters"]["organization-3"];
                /** @description Only in this city */
                city?: string;
                /** @description Only in this category */
                category?: string;
                /** @description Only with this tag */
                tag?: components["parameters"]["tag"];
                /** @description Only in this language; `de` includes `de-AT` */
                language?: string;
                /** @description Latitude and longitude in degrees, such as `48.4,9.98` */
                near?: string;
                /** @description Maximum distance from `near` */
                within_km?: number;
                /** @description Starts at this time or later; by default now */
                from?: string;
                /** @description Starts before this time */
                until?: string;
                /** @description Only sold in this currency */
                currency?: string;
                /** @description Has a ticket at this price or more, including fees, in minor units of `currency` */
                price_min?: number;
                /** @description Has a ticket at this price or less */
                price_max?: number;
                /** @description Has wheelchair spaces; with `places`, has a free one */
                accessible?: boolean;
                /** @description Has this many free places together, side by side or in one area */
                places?: number;
                /** @description `relevance` (the default; by date if there are no words), `date`, `distance` (needs `near`) or `price` (needs `currency`) */
                sort?: string;
                /** @description Maximum number of items */
                limit?: number;
                /** @description `next_cursor` of the previous page; all other parameters but `limit` must be the same */
                cursor?: string;
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of events */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SearchResult"];
                };
            };
        };
    };
    get_search_suggestions: {
        parameters: {
            query?: {
                /** @description What was typed: up to 200 characters and 16 words */
                q?: string;
                /** @description Maximum number of suggestions */
                limit?: number;
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The suggestions */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Suggestions"];
                };
            };
        };
    };
    "get_season-tickets": {
        parameters: {
            query?: {
                /** @description Only in this package */
                package?: string;
                /** @description Only of this customer */
                customer?: components["parameters"]["customer-2"];
                /** @description Only of this order */
                order?: string;
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of season tickets */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_SeasonTicket"];
                    "application/pdf": string;
                };
            };
        };
    };
    "get_season-tickets_season_ticket": {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the season_ticket */
                season_ticket: components["parameters"]["season_ticket"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The season ticket */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SeasonTicket"];
                    "application/pdf": string;
                    "image/svg+xml": string;
                };
            };
        };
    };
    "patch_season-tickets_season_ticket": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
                /** @description The `ETag` of the version you changed. After a 412, read the resource again and send your change with a new `Idempotency-Key`: the old key repeats the 412. */
                "If-Match"?: components["parameters"]["If-Match"];
            };
            path: {
                /** @description ID of the season_ticket */
                season_ticket: components["parameters"]["season_ticket"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SeasonTicketChange"];
            };
        };
        responses: {
            200: components["responses"]["200-31"];
        };
    };
    "post_season-tickets_season_ticket_card": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the season_ticket */
                season_ticket: components["parameters"]["season_ticket"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-31"];
        };
    };
    "post_season-tickets_season_ticket_passes": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the season_ticket */
                season_ticket: components["parameters"]["season_ticket"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewPass"];
            };
        };
        responses: {
            200: components["responses"]["200-32"];
        };
    };
    "get_sending-pauses": {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The current pauses */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SendingPauses"];
                };
            };
        };
    };
    get_sessions: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Your sessions, oldest first */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Sessions"];
                };
            };
        };
    };
    post_sessions: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SignInBody"];
            };
        };
        responses: {
            201: components["responses"]["200-2"];
        };
    };
    delete_sessions: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            204: components["responses"]["204-5"];
        };
    };
    post_sessions_challenge: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description For `navigator.credentials.get` */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Record<string, never>;
                };
            };
        };
    };
    post_sessions_passkey: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["PasskeyBody"];
            };
        };
        responses: {
            201: components["responses"]["200-2"];
        };
    };
    "post_sessions_sign-out": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Signed out */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    get_sessions_status: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Whether the request has a valid session */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["SessionStatus"];
                };
            };
        };
    };
    delete_sessions_session: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the session */
                session: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            204: components["responses"]["204-5"];
        };
    };
    "get_showtime-changes": {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The changes, oldest first */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PendingChanges"];
                };
            };
        };
    };
    "post_showtime-changes": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ShowtimeChange"];
            };
        };
        responses: {
            /** @description Applied */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AppliedShowtimeChange"];
                };
            };
        };
    };
    "post_showtime-changes_preview": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ShowtimeChange"];
            };
        };
        responses: {
            /** @description What would change */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ChangePreview"];
                };
            };
        };
    };
    "post_showtime-changes_pending_complete": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the pending change */
                pending: components["parameters"]["pending"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description It takes effect in a moment */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    "post_showtime-changes_pending_undo": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the pending change */
                pending: components["parameters"]["pending"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Undone */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    get_showtimes: {
        parameters: {
            query?: {
                /** @description Only of this organization */
                organization?: components["parameters"]["organization-3"];
                /** @description Only of this event, which may be unlisted */
                event?: string;
                /** @description Only at this venue */
                venue?: string;
                /**
                 * @description Only in this state, or in one of several separated by commas
                 * @example on_sale,closed
                 */
                state?: string;
                /** @description Only starting at this time or later */
                from?: components["schemas"]["Time"];
                /** @description Only starting before this time */
                until?: components["schemas"]["Time"];
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of showtimes */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_ListedShowtime"];
                };
            };
        };
    };
    get_showtimes_showtime: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["201-6"];
        };
    };
    delete_showtimes_showtime: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            204: components["responses"]["204-3"];
        };
    };
    patch_showtimes_showtime: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
                /** @description The `ETag` of the version you changed. After a 412, read the resource again and send your change with a new `Idempotency-Key`: the old key repeats the 412. */
                "If-Match"?: components["parameters"]["If-Match"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ShowtimePatch"];
            };
        };
        responses: {
            200: components["responses"]["201-6"];
        };
    };
    get_showtimes_showtime_attendance: {
        parameters: {
            query?: {
                /** @description `day` for all showtimes of the event on the same day */
                slots?: components["parameters"]["slots"];
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Exact counts at this log index */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Attendance"];
                };
            };
        };
    };
    get_showtimes_showtime_audience: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The counts */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AudienceCounts"];
                };
            };
        };
    };
    get_showtimes_showtime_availability: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The counts */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Availability"];
                };
            };
        };
    };
    get_showtimes_showtime_blocks: {
        parameters: {
            query?: {
                /** @description `oldest` (the default) or `newest` first */
                sort?: components["parameters"]["sort"];
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of blocks */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_Block"];
                };
            };
        };
    };
    post_showtimes_showtime_blocks: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["BlockBody"];
            };
        };
        responses: {
            /** @description The block */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Block"];
                };
            };
        };
    };
    delete_showtimes_showtime_blocks_block: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
                /** @description ID of the block */
                block: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            204: components["responses"]["204-2"];
        };
    };
    get_showtimes_showtime_briefing: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-33"];
        };
    };
    put_showtimes_showtime_briefing: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["Briefing"];
            };
        };
        responses: {
            200: components["responses"]["200-33"];
        };
    };
    put_showtimes_showtime_choice: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["BuyerChoice"];
            };
        };
        responses: {
            200: components["responses"]["201-6"];
        };
    };
    "get_showtimes_showtime_door-list": {
        parameters: {
            query?: {
                cursor?: string;
                /** @description `day` for all showtimes of the event on the same day */
                slots?: components["parameters"]["slots"];
                /** @description With names, until a day after the showtime */
                names?: boolean;
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of tickets */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/jose": string;
                    "application/json": components["schemas"]["DoorList"];
                };
            };
        };
    };
    "get_showtimes_showtime_guest-list": {
        parameters: {
            query?: {
                /** @description `oldest` (the default) or `newest` first */
                sort?: components["parameters"]["sort"];
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of guests */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_Guest"];
                };
            };
        };
    };
    get_showtimes_showtime_holds: {
        parameters: {
            query?: {
                /** @description `oldest` (the default) or `newest` first */
                sort?: components["parameters"]["sort"];
                /** @description Only the hold of the place with this ID */
                place?: string;
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of holds */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_Hold"];
                };
            };
        };
    };
    post_showtimes_showtime_holds: {
        parameters: {
            query?: never;
            header?: {
                /** @description The `token` of a queue ticket */
                "X-Queue-Ticket"?: components["parameters"]["X-Queue-Ticket"];
                /** @description The solved challenge from a `proof-required` problem */
                "X-Altcha"?: components["parameters"]["X-Altcha"];
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["HoldBody"];
            };
        };
        responses: {
            201: components["responses"]["200-15"];
        };
    };
    get_showtimes_showtime_messages: {
        parameters: {
            query?: {
                /** @description `oldest` (the default) or `newest` first */
                sort?: components["parameters"]["sort"];
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of messages */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_Message"];
                };
            };
        };
    };
    post_showtimes_showtime_messages: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SendMessage"];
            };
        };
        responses: {
            201: components["responses"]["200-17"];
        };
    };
    post_showtimes_showtime_messages_preview: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["SendMessage"];
            };
        };
        responses: {
            /** @description Number of recipients, and what one of them would read */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["MessagePreview"];
                };
            };
        };
    };
    post_showtimes_showtime_plan: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["MoveBody"];
            };
        };
        responses: {
            /** @description The showtime; with `dry_run`, what would change */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["PlanMoved"];
                };
            };
        };
    };
    get_showtimes_showtime_queue: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `token` of a queue ticket */
                "X-Queue-Ticket"?: components["parameters"]["X-Queue-Ticket"];
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The queue */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Queue"];
                };
            };
        };
    };
    post_showtimes_showtime_queue_links: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AskQueueLink"];
            };
        };
        responses: {
            202: components["responses"]["202-2"];
        };
    };
    get_showtimes_showtime_queue_settings: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Both */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["QueueControl"];
                };
            };
        };
    };
    put_showtimes_showtime_queue_settings: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["QueueSettings"];
            };
        };
        responses: {
            /** @description Its settings and figures */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["QueueControl"];
                };
            };
        };
    };
    post_showtimes_showtime_queue_tickets: {
        parameters: {
            query?: never;
            header?: {
                /** @description The `token` of a queue ticket */
                "X-Queue-Ticket"?: components["parameters"]["X-Queue-Ticket"];
                /** @description The solved challenge from a `proof-required` problem */
                "X-Altcha"?: components["parameters"]["X-Altcha"];
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["JoinQueue"];
            };
        };
        responses: {
            /** @description The queue, with the ticket */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Queue"];
                };
            };
        };
    };
    get_showtimes_showtime_refunds: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-34"];
        };
    };
    post_showtimes_showtime_refunds: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["RefundsBody"];
            };
        };
        responses: {
            201: components["responses"]["200-34"];
        };
    };
    post_showtimes_showtime_reseat: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ReseatBody"];
            };
        };
        responses: {
            /** @description The tickets */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Reseated"];
                };
            };
        };
    };
    "post_showtimes_showtime_sale-alerts": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AskSaleAlert"];
            };
        };
        responses: {
            202: components["responses"]["202-2"];
        };
    };
    post_showtimes_showtime_scans: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ScanBody"];
            };
        };
        responses: {
            /** @description The result of the scan */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Scanned"];
                };
            };
        };
    };
    post_showtimes_showtime_scans_upload: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["UploadBody"];
            };
        };
        responses: {
            /** @description The result of each scan */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Uploaded"];
                };
            };
        };
    };
    get_showtimes_showtime_seats: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The states */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Seats"];
                    "application/vnd.usher.seats": string;
                };
            };
        };
    };
    post_showtimes_showtime_voucher: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["CodeBody"];
            };
        };
        responses: {
            /** @description What the voucher unlocks */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["VoucherOpens"];
                };
            };
        };
    };
    get_showtimes_showtime_waitlist: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-35"];
        };
    };
    post_showtimes_showtime_waitlist: {
        parameters: {
            query?: never;
            header?: {
                /** @description The `token` of a queue ticket */
                "X-Queue-Ticket"?: components["parameters"]["X-Queue-Ticket"];
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["JoinWaitlist"];
            };
        };
        responses: {
            201: components["responses"]["201-12"];
        };
    };
    patch_showtimes_showtime_waitlist: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
                /** @description The `ETag` of the version you changed. After a 412, read the resource again and send your change with a new `Idempotency-Key`: the old key repeats the 412. */
                "If-Match"?: components["parameters"]["If-Match"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["WaitlistSettings"];
            };
        };
        responses: {
            200: components["responses"]["200-35"];
        };
    };
    get_showtimes_showtime_waitlist_csv: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-6"];
        };
    };
    get_showtimes_showtime_waitlist_entries: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of waitlist entries */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_WaitlistEntry"];
                };
            };
        };
    };
    get_showtimes_showtime_waitlist_invitations: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The dates */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ExtraDates"];
                };
            };
        };
    };
    post_showtimes_showtime_waitlist_invitations: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the showtime */
                showtime: components["parameters"]["showtime-2"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["InviteWaiting"];
            };
        };
        responses: {
            /** @description The date; invitations are being sent */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["ExtraDate"];
                };
            };
        };
    };
    get_stripe: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The settings, without any key */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["StripeSettings"];
                };
            };
        };
    };
    post_stripe_check: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-36"];
        };
    };
    post_stripe_keys: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["StripeKeys"];
            };
        };
        responses: {
            200: components["responses"]["200-36"];
        };
    };
    put_stripe_mode: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["StripeModeChoice"];
            };
        };
        responses: {
            200: components["responses"]["200-36"];
        };
    };
    "post_stripe_test-payment": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["TestPaymentRequest"];
            };
        };
        responses: {
            /** @description What worked */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["TestPayment"];
                };
            };
        };
    };
    get_subscriptions_token: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description Token from the link in the e-mail */
                token: components["parameters"]["token"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-37"];
        };
    };
    put_subscriptions_token: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description Token from the link in the e-mail */
                token: components["parameters"]["token"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ChangeSubscription"];
            };
        };
        responses: {
            200: components["responses"]["200-37"];
        };
    };
    get_tasks: {
        parameters: {
            query?: {
                /** @description `oldest` (the default) or `newest` first */
                sort?: components["parameters"]["sort"];
                /** @description `trouble`: only tasks that fail; they are retried unless `for_good` is set */
                state?: string;
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of tasks */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_Task"];
                };
            };
        };
    };
    post_tasks_task_resolve: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the task */
                task: components["parameters"]["task"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ResolveBody"];
            };
        };
        responses: {
            /** @description The task before it was resolved */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Task"];
                };
            };
        };
    };
    post_tasks_task_retry: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the task */
                task: components["parameters"]["task"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The task */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Task"];
                };
            };
        };
    };
    get_tickets_csv: {
        parameters: {
            query?: {
                /** @description A booking reference or ticket number, in any case, with or without spaces and dashes */
                booking_reference?: components["parameters"]["booking_reference"];
                /** @description Only of this customer */
                customer?: components["parameters"]["customer-2"];
                /** @description Only for this showtime */
                showtime?: components["parameters"]["showtime"];
                /** @description Only the current order of this seat; needs `showtime` */
                place?: components["parameters"]["place"];
                /** @description Only for this event */
                event?: components["parameters"]["event-2"];
                /** @description Only in this state */
                state?: components["parameters"]["state"];
                /** @description Part of the buyer's name or e-mail address, or a whole booking reference */
                buyer?: components["parameters"]["buyer"];
                /** @description The buyer's whole e-mail address */
                email?: components["parameters"]["email"];
                /** @description Part of the staff's note */
                note?: components["parameters"]["note"];
                /** @description Placed at this time or later */
                placed_from?: components["parameters"]["placed_from"];
                /** @description Placed before this time */
                placed_until?: components["parameters"]["placed_until"];
                /** @description With an `updated_at` at or after this time */
                changed_since?: components["parameters"]["changed_since"];
                /** @description `oldest` (the default) or `newest` first */
                sort?: components["parameters"]["sort"];
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-6"];
        };
    };
    get_tickets_ticket: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the ticket */
                ticket: components["parameters"]["ticket"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The ticket */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Ticket"];
                    "application/pdf": string;
                    "image/svg+xml": string;
                };
            };
        };
    };
    post_tickets_ticket_passes: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the ticket */
                ticket: components["parameters"]["ticket"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["NewPass"];
            };
        };
        responses: {
            200: components["responses"]["200-32"];
        };
    };
    post_tickets_ticket_return: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the ticket */
                ticket: components["parameters"]["ticket"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["201-9"];
        };
    };
    delete_tickets_ticket_return: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the ticket */
                ticket: components["parameters"]["ticket"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["201-9"];
        };
    };
    get_tickets_ticket_scans: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the ticket */
                ticket: components["parameters"]["ticket"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The scans */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_RecordedScan"];
                };
            };
        };
    };
    post_tickets_ticket_transfer: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the ticket */
                ticket: components["parameters"]["ticket"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["TransferBody"];
            };
        };
        responses: {
            /** @description The new holder's token, and the order */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Transferred"];
                };
            };
        };
    };
    delete_tickets_ticket_transfer: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the ticket */
                ticket: components["parameters"]["ticket"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["201-9"];
        };
    };
    get_tills: {
        parameters: {
            query?: {
                /** @description `open`, or `closed` (by closing number) */
                state?: string;
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of tills */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_Till"];
                };
            };
        };
    };
    post_tills: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["TillBody"];
            };
        };
        responses: {
            201: components["responses"]["201-13"];
        };
    };
    get_tills_current: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The till, if there is one */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["CurrentTill"];
                };
            };
        };
    };
    get_tills_till: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the till */
                till: components["parameters"]["till"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["201-13"];
        };
    };
    post_tills_till_close: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the till */
                till: components["parameters"]["till"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ClosingBody"];
            };
        };
        responses: {
            200: components["responses"]["201-13"];
        };
    };
    get_tills_till_movements: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the till */
                till: components["parameters"]["till"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-20"];
        };
    };
    post_tills_till_movements: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the till */
                till: components["parameters"]["till"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["MovementBody"];
            };
        };
        responses: {
            201: components["responses"]["201-13"];
        };
    };
    get_tills_till_postings: {
        parameters: {
            query?: {
                /** @description The language of the labels */
                language?: string;
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the till */
                till: components["parameters"]["till"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of postings */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_TillPosting"];
                };
            };
        };
    };
    "get_unpaid-orders": {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-3"];
        };
    };
    get_venues: {
        parameters: {
            query?: {
                /** @description `oldest` (the default) or `newest` first */
                sort?: components["parameters"]["sort"];
                /** @description Only of this organization */
                organization?: components["parameters"]["organization-3"];
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of venues */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_Venue"];
                };
            };
        };
    };
    post_venues: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["VenueBody"];
            };
        };
        responses: {
            201: components["responses"]["201-14"];
        };
    };
    get_venues_venue: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the venue */
                venue: components["parameters"]["venue"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["201-14"];
        };
    };
    delete_venues_venue: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the venue */
                venue: components["parameters"]["venue"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            204: components["responses"]["204-2"];
        };
    };
    patch_venues_venue: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
                /** @description The `ETag` of the version you changed. After a 412, read the resource again and send your change with a new `Idempotency-Key`: the old key repeats the 412. */
                "If-Match"?: components["parameters"]["If-Match"];
            };
            path: {
                /** @description ID of the venue */
                venue: components["parameters"]["venue"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["VenuePatch"];
            };
        };
        responses: {
            200: components["responses"]["201-14"];
        };
    };
    get_venues_venue_notes: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the venue */
                venue: components["parameters"]["venue"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-38"];
        };
    };
    put_venues_venue_notes: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the venue */
                venue: components["parameters"]["venue"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["VenueNotes"];
            };
        };
        responses: {
            200: components["responses"]["200-38"];
        };
    };
    get_venues_venue_plans: {
        parameters: {
            query?: {
                /** @description `oldest` (the default) or `newest` first */
                sort?: components["parameters"]["sort"];
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the venue */
                venue: components["parameters"]["venue"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of plans */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_Plan"];
                };
            };
        };
    };
    post_venues_venue_plans: {
        parameters: {
            query?: {
                /** @description Check the plan without saving it */
                preview?: components["parameters"]["preview"];
                /** @description Name of a plan imported from CSV */
                name?: string;
            };
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the venue */
                venue: components["parameters"]["venue"];
            };
            cookie?: never;
        };
        /** @description A seating plan */
        requestBody: {
            content: {
                "application/json": Record<string, never>;
                "text/csv": string;
            };
        };
        responses: {
            200: components["responses"]["200-39"];
            201: components["responses"]["200-28"];
        };
    };
    post_venues_venue_plans_generate: {
        parameters: {
            query?: {
                /** @description Check the plan without saving it */
                preview?: components["parameters"]["preview"];
            };
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the venue */
                venue: components["parameters"]["venue"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["GeneratedPlan"];
            };
        };
        responses: {
            200: components["responses"]["200-39"];
            201: components["responses"]["200-28"];
        };
    };
    get_venues_venue_views: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the venue */
                venue: components["parameters"]["venue"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-40"];
        };
    };
    put_venues_venue_views: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the venue */
                venue: components["parameters"]["venue"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["Views"];
            };
        };
        responses: {
            200: components["responses"]["200-40"];
        };
    };
    get_vouchers: {
        parameters: {
            query?: {
                /** @description `oldest` (the default) or `newest` first */
                sort?: components["parameters"]["sort"];
                /** @description Only the active voucher with this code */
                code?: string;
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of vouchers */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_Voucher"];
                };
            };
        };
    };
    post_vouchers: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["VoucherBody"];
            };
        };
        responses: {
            201: components["responses"]["201-15"];
        };
    };
    post_vouchers_bulk: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["BulkBody"];
            };
        };
        responses: {
            /** @description The IDs and codes */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Vouchers"];
                };
            };
        };
    };
    get_vouchers_voucher: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the voucher */
                voucher: components["parameters"]["voucher"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["201-15"];
        };
    };
    delete_vouchers_voucher: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the voucher */
                voucher: components["parameters"]["voucher"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            204: components["responses"]["204-5"];
        };
    };
    patch_vouchers_voucher: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
                /** @description The `ETag` of the version you changed. After a 412, read the resource again and send your change with a new `Idempotency-Key`: the old key repeats the 412. */
                "If-Match"?: components["parameters"]["If-Match"];
            };
            path: {
                /** @description ID of the voucher */
                voucher: components["parameters"]["voucher"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["VoucherPatch"];
            };
        };
        responses: {
            200: components["responses"]["201-15"];
        };
    };
    get_waitlist_entry: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the entry */
                entry: components["parameters"]["entry"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["201-12"];
        };
    };
    delete_waitlist_entry: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the entry */
                entry: components["parameters"]["entry"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["201-12"];
        };
    };
    patch_waitlist_entry: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
                /** @description The `ETag` of the version you changed. After a 412, read the resource again and send your change with a new `Idempotency-Key`: the old key repeats the 412. */
                "If-Match"?: components["parameters"]["If-Match"];
            };
            path: {
                /** @description ID of the entry */
                entry: components["parameters"]["entry"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["WaitlistWishes"];
            };
        };
        responses: {
            200: components["responses"]["201-12"];
        };
    };
    post_waitlist_entry_confirmation: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the entry */
                entry: components["parameters"]["entry"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["201-12"];
        };
    };
    patch_waitlist_entry_contact: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
                /** @description The `ETag` of the version you changed. After a 412, read the resource again and send your change with a new `Idempotency-Key`: the old key repeats the 412. */
                "If-Match"?: components["parameters"]["If-Match"];
            };
            path: {
                /** @description ID of the entry */
                entry: components["parameters"]["entry"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ContactPatch"];
            };
        };
        responses: {
            /** @description The contact details */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Contact"];
                };
            };
        };
    };
    post_waitlist_entry_offer: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the entry */
                entry: components["parameters"]["entry"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["201-12"];
        };
    };
    get_wallets: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The settings, without any key */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Wallets"];
                };
            };
        };
    };
    put_wallets_apple: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AppleWalletCredentials"];
            };
        };
        responses: {
            200: components["responses"]["200-41"];
        };
    };
    delete_wallets_apple: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-41"];
        };
    };
    get_wallets_apple_downloads_serial: {
        parameters: {
            query: {
                /** @description Part of the link */
                until: number;
                /** @description Part of the link */
                token: string;
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description Serial number of the pass */
                serial: components["parameters"]["serial"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-42"];
        };
    };
    get_wallets_apple_v1_devices_device_registrations_pass_type: {
        parameters: {
            query?: {
                /** @description The `lastUpdated` of an earlier response */
                passesUpdatedSince?: string;
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the device */
                device: components["parameters"]["device"];
                /** @description Pass type identifier */
                pass_type: components["parameters"]["pass_type"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Their serial numbers */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["AppleSerialNumbers"];
                };
            };
            /** @description There are none */
            204: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    post_wallets_apple_v1_devices_device_registrations_pass_type_serial: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the device */
                device: components["parameters"]["device"];
                /** @description Pass type identifier */
                pass_type: components["parameters"]["pass_type"];
                /** @description Serial number of the pass */
                serial: components["parameters"]["serial"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ApplePushToken"];
            };
        };
        responses: {
            /** @description Already registered */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Record<string, never>;
                };
            };
            /** @description Registered */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Record<string, never>;
                };
            };
        };
    };
    delete_wallets_apple_v1_devices_device_registrations_pass_type_serial: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the device */
                device: components["parameters"]["device"];
                /** @description Pass type identifier */
                pass_type: components["parameters"]["pass_type"];
                /** @description Serial number of the pass */
                serial: components["parameters"]["serial"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Unregistered */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Record<string, never>;
                };
            };
        };
    };
    post_wallets_apple_v1_log: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["AppleLogEntries"];
            };
        };
        responses: {
            /** @description Received */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": Record<string, never>;
                };
            };
        };
    };
    get_wallets_apple_v1_passes_pass_type_serial: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description Pass type identifier */
                pass_type: components["parameters"]["pass_type"];
                /** @description Serial number of the pass */
                serial: components["parameters"]["serial"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-42"];
        };
    };
    put_wallets_google: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["GoogleWalletCredentials"];
            };
        };
        responses: {
            200: components["responses"]["200-41"];
        };
    };
    delete_wallets_google: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-41"];
        };
    };
    get_webhooks: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of webhooks, without their secrets */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_Webhook"];
                };
            };
        };
    };
    post_webhooks: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["WebhookBody"];
            };
        };
        responses: {
            /** @description The webhook with its secret */
            201: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Webhook"];
                };
            };
        };
    };
    get_webhooks_webhook: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the webhook */
                webhook: components["parameters"]["webhook"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-43"];
        };
    };
    delete_webhooks_webhook: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the webhook */
                webhook: components["parameters"]["webhook"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            204: components["responses"]["204-2"];
        };
    };
    patch_webhooks_webhook: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
                /** @description The `ETag` of the version you changed. After a 412, read the resource again and send your change with a new `Idempotency-Key`: the old key repeats the 412. */
                "If-Match"?: components["parameters"]["If-Match"];
            };
            path: {
                /** @description ID of the webhook */
                webhook: components["parameters"]["webhook"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["WebhookPatch"];
            };
        };
        responses: {
            200: components["responses"]["200-43"];
        };
    };
    get_webhooks_webhook_deliveries: {
        parameters: {
            query?: {
                /** @description `waiting`, `delivered` or `failed` */
                state?: string;
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
                /** @description Maximum number of items */
                limit?: components["parameters"]["limit"];
                /** @description `next_cursor` of the previous page */
                cursor?: components["parameters"]["cursor"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the webhook */
                webhook: components["parameters"]["webhook"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page of deliveries */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Page_WebhookDelivery"];
                };
            };
        };
    };
    get_webhooks_webhook_deliveries_change: {
        parameters: {
            query?: {
                /** @description `linearizable`: reflects all writes acknowledged so far, on any node */
                consistency?: components["parameters"]["consistency"];
            };
            header?: {
                /** @description The `ETag`s that you have */
                "If-None-Match"?: components["parameters"]["If-None-Match"];
            };
            path: {
                /** @description ID of the webhook */
                webhook: components["parameters"]["webhook"];
                /** @description ID of the change */
                change: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The change, as it would be sent now */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Change"];
                };
            };
        };
    };
    post_webhooks_webhook_resend: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the webhook */
                webhook: components["parameters"]["webhook"];
            };
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["ResendBody"];
            };
        };
        responses: {
            /** @description They are waiting to be sent */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    post_webhooks_webhook_secret: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the webhook */
                webhook: components["parameters"]["webhook"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The webhook with its new secret */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Webhook"];
                };
            };
        };
    };
    post_webhooks_webhook_test: {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path: {
                /** @description ID of the webhook */
                webhook: components["parameters"]["webhook"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The test is waiting to be sent */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    "post_withdrawal-links": {
        parameters: {
            query?: never;
            header?: {
                /** @description Makes retries safe: a request repeated with the same key, method, path and body is carried out once and gets the first answer again, even if that was a refusal. In JSON of up to 64 KB, white space and the order of members do not matter. At least 16 characters without a token. */
                "Idempotency-Key"?: components["parameters"]["Idempotency-Key"];
            };
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/json": components["schemas"]["WithdrawalLinksBody"];
            };
        };
        responses: {
            /** @description An e-mail will be sent if there are such orders */
            202: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    get_docs: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200"];
        };
    };
    get_docs_js: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A script */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/javascript": string;
                };
            };
        };
    };
    get_page_events_event: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description ID of the event */
                event: components["parameters"]["event"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200"];
        };
    };
    get_healthz: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description It is running */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Health"];
                };
            };
        };
    };
    get_images_file: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description File name, from an image's `files` */
                file: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description The image */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "image/jpeg": string;
                    "image/png": string;
                    "image/webp": string;
                };
            };
        };
    };
    get_metrics: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Metrics in the Prometheus text format */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/plain": string;
                };
            };
        };
    };
    get_oauth_authorize: {
        parameters: {
            query: {
                client_id: string;
                redirect_uri: string;
                response_type: string;
                scope: string;
                code_challenge: string;
                code_challenge_method: string;
                state?: components["parameters"]["state-2"];
                nonce?: string;
                prompt?: string;
                max_age?: number;
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page that asks the user */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/html": string;
                };
            };
        };
    };
    post_oauth_authorize: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/x-www-form-urlencoded": components["schemas"]["AuthorizeForm"];
            };
        };
        responses: never;
    };
    post_oauth_introspect: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/x-www-form-urlencoded": components["schemas"]["OneTokenForm"];
            };
        };
        responses: {
            /** @description `active`, and the token's claims if it is */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": unknown;
                };
            };
        };
    };
    get_oauth_logout: {
        parameters: {
            query?: {
                id_token_hint?: string;
                client_id?: string;
                post_logout_redirect_uri?: string;
                state?: components["parameters"]["state-2"];
            };
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-44"];
        };
    };
    post_oauth_logout: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/x-www-form-urlencoded": components["schemas"]["LogoutForm"];
            };
        };
        responses: {
            200: components["responses"]["200-44"];
        };
    };
    post_oauth_revoke: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/x-www-form-urlencoded": components["schemas"]["OneTokenForm"];
            };
        };
        responses: {
            /** @description The token is not valid, or never was */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content?: never;
            };
        };
    };
    post_oauth_token: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody: {
            content: {
                "application/x-www-form-urlencoded": components["schemas"]["TokenForm"];
            };
        };
        responses: {
            /** @description The tokens */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Tokens"];
                };
            };
        };
    };
    get_oauth_userinfo: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200-45"];
        };
    };
    post_oauth_userinfo: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: {
            content: {
                "application/x-www-form-urlencoded": components["schemas"]["UserinfoForm"];
            };
        };
        responses: {
            200: components["responses"]["200-45"];
        };
    };
    get_problems_code: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description Code of a problem */
                code: string;
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            200: components["responses"]["200"];
        };
    };
    get_readyz: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description Ready */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Readiness"];
                };
            };
        };
    };
    get_sitemap_xml: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A sitemap */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/xml": string;
                };
            };
        };
    };
    get_style_css: {
        parameters: {
            query?: never;
            header?: never;
            path?: never;
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A style sheet */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/css": string;
                };
            };
        };
    };
    get_unsubscribe_token: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description Token from the link in the e-mail */
                token: components["parameters"]["token"];
            };
            cookie?: never;
        };
        requestBody?: never;
        responses: {
            /** @description A page with a button to unsubscribe */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "text/html": string;
                };
            };
        };
    };
    post_unsubscribe_token: {
        parameters: {
            query?: never;
            header?: never;
            path: {
                /** @description Token from the link in the e-mail */
                token: components["parameters"]["token"];
            };
            cookie?: never;
        };
        /** @description `List-Unsubscribe=One-Click`, also as `multipart/form-data` */
        requestBody: {
            content: {
                "application/x-www-form-urlencoded": {
                    "List-Unsubscribe": string;
                };
            };
        };
        responses: {
            /** @description Unsubscribed */
            200: {
                headers: {
                    [name: string]: unknown;
                };
                content: {
                    "application/json": components["schemas"]["Subscription"];
                };
            };
        };
    };
}
