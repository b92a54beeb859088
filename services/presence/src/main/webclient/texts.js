/** @type {Record<string, Record<string, string>>} The texts that Converse lacks, by language. */
export const TEXTS = {
  disabled: {
    "en": "This account is disabled. Ask your administrator to enable it.",
    "ja": "このアカウントは無効になっています。管理者に有効化を依頼してください。",
    "ko": "이 계정은 비활성화되어 있습니다. 관리자에게 활성화를 요청하십시오.",
    "zh-CN": "此账户已被禁用。请联系管理员启用。",
    "zh-TW": "此帳戶已被停用。請聯絡管理員啟用。",
  },
};
